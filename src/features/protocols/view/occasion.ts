/**
 * The change of the traffic that a vote on a live variable answers.
 *
 * Invariant: the end of the harm is credited only to the decision that the Overview's cards credit.
 */

import { findResponse, type Incident } from "../../../analysis/incident/incident.ts";
import { readIncidents } from "../../../analysis/incident/read-incident.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { isAccepted } from "../../../analysis/tuning/vote-wording.ts";
import type { SessionReading } from "../../../platform/cluster/index.ts";
import type { Occasion } from "./assigns.ts";

function changesTraffic({ cause }: Incident): boolean {
  return cause.kind === "load" || (cause.kind === "action" && cause.retunes === "live");
}

export function readOccasion(run: Run, proposal: SessionReading | undefined): Occasion | null {
  if (proposal?.source !== "live" || proposal.votes.length === 0) return null;
  const openedUs = proposal.openedUs ?? run.world.nowUs;
  const incidents = readIncidents(run);
  const newest = incidents.findLast((one) => changesTraffic(one) && one.atUs <= openedUs);
  if (newest?.impact == null) return null;
  // An action during the harm has a record of its own, which continues the count and the response.
  const records = incidents.filter(({ impact }) => impact?.sinceUs === newest.impact?.sinceUs);
  const [cause, last] = [records.find(changesTraffic) ?? newest, records.at(-1) ?? newest];
  const decision = findResponse(last, "decision");
  const isCredited = decision?.proposal === proposal.number;
  const later = incidents.findLast((one) => changesTraffic(one) && one.atUs > openedUs) ?? null;
  const occasion = { cause, later, result: null, earlierCure: null };
  if (!last.impact?.harmedSeconds) return isCredited ? occasion : null;
  if (isCredited || last.endUs === null) return { ...occasion, result: last };
  if (openedUs <= last.endUs) return occasion;
  // Agents without interests go on refining their cure. Only an action shows that the traffic is still the same.
  const isRefinement =
    cause === newest &&
    cause.cause.kind === "action" &&
    proposal.by !== "user" &&
    proposal.byInterest === undefined &&
    (isAccepted(proposal) || proposal.state === "open");
  return isRefinement && decision?.outcome === "accepted"
    ? { ...occasion, result: last, earlierCure: decision }
    : null;
}
