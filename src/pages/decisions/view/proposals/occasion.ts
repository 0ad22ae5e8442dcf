/**
 * Finds the occasion of a vote on a live variable (a tuned setting of the running service): the change of the traffic that it
 * responds to.
 *
 * Invariant: a decision is credited with ending the harm only if the Overview's cards credit it too.
 */

import { findResponse, type Incident } from "../../../../analysis/incident/incident.ts";
import { readIncidents } from "../../../../analysis/incident/read-incident.ts";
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
  const incidents = readIncidents(run);
  const before = incidents.filter((one) => changesTraffic(one) && one.atUs <= openedUs);
  // The vote that fixes a surge may open just after the user has ended the surge.
  const newest =
    before.find((one) => findResponse(one, "decision")?.proposal === proposal.number) ?? before.at(-1);
  if (newest?.impact == null) return null;
  const decision = findResponse(newest, "decision");
  const isCredited = decision?.proposal === proposal.number;
  const later = incidents.findLast((one) => changesTraffic(one) && one.atUs > newest.atUs) ?? null;
  const occasion = { cause: newest, later, result: null, earlierCure: null };
  if (!newest.impact.harmedSeconds && newest.impact.otherHarm?.countedAtUs == null)
    return isCredited ? occasion : null;
  if (isCredited || newest.endUs === null) return { ...occasion, result: newest };
  if (openedUs <= newest.endUs) return occasion;
  // Agents without interests go on refining their fix. The traffic is known to be unchanged only if an action had set it.
  const isRefinement =
    newest.cause.kind === "action" &&
    proposal.by !== "user" &&
    proposal.byInterest === undefined &&
    (isAccepted(proposal) || proposal.state === "open");
  return isRefinement && decision?.outcome === "accepted"
    ? { ...occasion, result: newest, earlierCure: decision }
    : null;
}
