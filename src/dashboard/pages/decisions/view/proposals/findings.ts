/**
 * Reads the findings of an uncontested vote: the values that were tried before it, and what each gave. The figures are those of the
 * plot under Evidence.
 *
 * Invariant: a vote with opposed or forged ballots has no findings, because the page must then show who voted how.
 */

import { changesOf } from "#analysis/incident/decisions.ts";
import { isAccepted, isByInterest } from "#analysis/narration/vote-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { listTriedRows } from "#analysis/trials/tried-rows.ts";
import { readEvidence, readFinding, readTrialsOf } from "#mabeam/platform/index.ts";
import type { CoordinationData, Findings, ShownProposal } from "./assigns.ts";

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
  const rows = listTriedRows(
    shown.search,
    ROWS_MAX,
    isCure ? "base" : trial.verdict === "harmful" ? "candidate" : null,
  );
  if (!isCurrent(page, isCure) || !rows.some(({ role }) => role === "candidate")) return null;
  const { quantity, pooled } = readEvidence(nodes, trial);
  return {
    ...{ rows, isCure, quantity, pooled },
    changes: changesOf(run, shown),
    finding: readFinding(nodes, trial) ?? null,
  };
}
