/**
 * Finds the occasion of a vote on a live variable (a tuned setting of the running service): the change of the traffic that it
 * responds to.
 *
 * Invariant: a decision is credited with ending the harm only if the Overview's cards credit it too.
 */

import { findResponse, type Incident } from "../../../../analysis/incident/incident.ts";
import { readActionRecords, readIncidents } from "../../../../analysis/incident/read-incident.ts";
import { observedSpec } from "../../../../analysis/run/action-role.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { isAccepted } from "../../../../analysis/tuning/vote-wording.ts";
import type { SessionReading } from "../../../../platform/cluster/index.ts";
import type { Occasion } from "./assigns.ts";

function changesTraffic({ cause }: Incident): boolean {
  return cause.kind === "load" || (cause.kind === "action" && cause.retunes === "live");
}

export function readOccasion(run: Run, proposal: SessionReading | undefined): Occasion | null {
  if (proposal?.source !== "live" || proposal.votes.length === 0) return null;
  const openedUs = proposal.openedUs ?? run.world.nowUs;
  const records = readActionRecords(
    run,
    ({ record }) => observedSpec(run.world, record.action)?.retunes === "live",
  );
  const incidents = [
    ...records.map(({ own }) => own),
    ...readIncidents(run).filter(({ cause }) => cause.kind === "load"),
  ]
    .filter(changesTraffic)
    .sort((a, b) => a.atUs - b.atUs);
  const before = incidents.filter((one) => one.atUs <= openedUs);
  // The vote that fixes a surge may open just after the user has ended the surge.
  const newest =
    before.find((one) => findResponse(one, "decision")?.proposal === proposal.number) ?? before.at(-1);
  if (newest?.impact == null) return null;
  const decision = findResponse(newest, "decision");
  const isCredited = decision?.proposal === proposal.number;
  const later = incidents.findLast((one) => one.atUs > newest.atUs) ?? null;
  // Where faults overlap, the result is that of their timeline.
  const result = records.find(({ own }) => own === newest)?.told ?? newest;
  const occasion = { cause: newest, later, result: null, earlierCure: null };
  // A vote after the end of a surge has another occasion.
  if (!isCredited && openedUs > (newest.cure?.atUs ?? Infinity)) return null;
  if (!newest.impact.harmedSeconds) return isCredited ? occasion : null;
  if (isCredited || newest.endUs === null) return { ...occasion, result };
  if (openedUs <= newest.endUs) return occasion;
  // Agents without interests go on refining their fix. The traffic is known to be unchanged only if an action had set it.
  const isRefinement =
    newest.cause.kind === "action" &&
    proposal.by !== "user" &&
    proposal.byInterest === undefined &&
    (isAccepted(proposal) || proposal.state === "open");
  return isRefinement && decision?.outcome === "accepted"
    ? { ...occasion, result, earlierCure: decision }
    : null;
}
