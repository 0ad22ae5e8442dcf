/**
 * Reads the findings of an uncontested vote: the values that were tried before it, and what each gave. The figures are those of the
 * Trials plot.
 *
 * Invariant: a vote with opposed or forged ballots has no findings, because the page must then show who voted how.
 */

import { changesOf } from "../../../../analysis/incident/decisions.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import type { Place, SearchData } from "../../../../analysis/tuning/search-data.ts";
import { isAccepted, isByInterest } from "../../../../analysis/tuning/vote-wording.ts";
import { isReturn, readEvidence, readFinding, readTrialsOf } from "../../../../platform/cluster/index.ts";
import type { CoordinationData, Findings, ShownProposal, TriedRow } from "./assigns.ts";

const ROWS_MAX = 8;

type Page = Pick<CoordinationData, "focus" | "shown" | "activity" | "conflict" | "interests" | "unopened">;

function isUncontested({ byInterest, voters, lie, state }: ShownProposal): boolean {
  const hasLiar = lie !== null || voters.some(({ fault }) => fault === "forging" || fault === "colluding");
  const sides = new Set(voters.flatMap(({ decision }) => (decision === null ? [] : decision)));
  const hasVerdict = state === "open" || state === "rejected" || isAccepted({ state });
  return hasVerdict && voters.length > 0 && !isByInterest(byInterest) && !hasLiar && sides.size < 2;
}

/**
 * Whether the page should still show these findings rather than newer activity. A cure (a change that restored an objective) stays
 * even if it leaves an interest past its limit.
 */
function isCurrent({ activity, conflict, interests, unopened }: Page, isCure: boolean): boolean {
  if (unopened !== null || conflict?.isOrderPending || conflict?.hasVote === false) return false;
  if (activity === null) return true;
  if (activity.isUrgent) return false;
  if (conflict === null) return activity.trials.length === 0 || isCure;
  return isCure || !interests.some(({ isPastLimit }) => isPastLimit);
}

export function readFindings(run: Run, page: Page): Findings | null {
  const { nodes } = run.world;
  const { shown } = page;
  if (page.focus || shown?.source !== "live" || shown.search === null || !isUncontested(shown)) return null;
  const trial = readTrialsOf(nodes, shown.id).findLast(
    ({ purpose }) => purpose === "search" || purpose === "vote",
  );
  if (trial?.verdict == null) return null;
  const isCure =
    shown.byInterest?.decidedBy === "slo" || (trial.finding?.kind === "slo" && trial.verdict === "better");
  const rows = rowsOf(shown.search, isCure ? "base" : trial.verdict === "harmful" ? "candidate" : null);
  if (!isCurrent(page, isCure) || !rows.some(({ role }) => role === "candidate")) return null;
  const { quantity, pooled } = readEvidence(nodes, trial);
  return {
    ...{ rows, isCure, quantity, pooled },
    changes: changesOf(run, shown),
    isReturn: isReturn(nodes, shown.id),
    finding: readFinding(nodes, trial) ?? null,
  };
}

/** The rows, sorted by value. They always include the old and the proposed value; `failing` names the one that the trial found at fault. */
function rowsOf(
  { points, base, candidate, target, quantity }: SearchData,
  failing: TriedRow["role"] | null,
): TriedRow[] {
  const isAt = (a: Place, b?: Place): boolean => a.every((value, at) => value === b?.[at]);
  const rows = points.flatMap(({ place, mean, breaksConstraint, isEarlier }): TriedRow | [] => {
    if (isEarlier) return [];
    const role = isAt(place, candidate?.place) ? "candidate" : isAt(place, base.place) ? "base" : "other";
    const isPastTarget = target !== null && (quantity.isMaximized ? mean < target : mean > target);
    return { place, mean, role, isFailing: breaksConstraint || isPastTarget || role === failing };
  });
  return rows
    .toSorted((a, b) => Number(a.role !== "other") - Number(b.role !== "other"))
    .slice(-ROWS_MAX)
    .sort(
      (a, b) => Number(a.place[0]) - Number(b.place[0]) || String(a.place).localeCompare(String(b.place)),
    );
}
