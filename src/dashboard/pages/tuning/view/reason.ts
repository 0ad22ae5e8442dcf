/** Why the agents, the controller or the guard chose a live value. It names a rule only if the record of the decision bears that rule out. */

import { isByInterest, reasonText, tallyText } from "#analysis/narration/vote-wording.ts";
import { listed } from "#beam/base/index.ts";
import { type DecisionFact, type ProposalReading, WARNING_TEXTS } from "#mabeam/platform/index.ts";
import { includesValues, type Observation, valuesOf } from "#mabeam/tuning/model/index.ts";
import type { RangeSpan, Step } from "./assigns.ts";

type Vote = Pick<ProposalReading, "for" | "against" | "byInterest">;

/** Undefined for a step that rests on a trial, or on somebody's request. `before` is the step that it replaced. */
export function describeReasonWithoutTrial(
  step: Step,
  before: Step | undefined,
  approved: readonly RangeSpan[],
  vote: (Vote & Pick<ProposalReading, "undoneBy">) | undefined,
): string | undefined {
  switch (step.cause) {
    case "controller": {
      if (step.moves[0]?.cause === "released")
        return "The controller gave up its value, so the agreed one holds again.";
      const range = approved.find(({ proposal }) => proposal === step.proposal);
      const limit = range ? ` ${range.sign > 0 ? "up" : "down"} to ${range.bound}` : "";
      return `The agents had approved a range${limit}, so the controller needed no trial and no vote.`;
    }
    case "adopted": {
      const heldS = Math.round(step.atS - (before?.atS ?? 0));
      const held = heldS > 0 ? `had held this value for ${heldS}\u00a0s` : "had set this value";
      return `The controller ${held}, so the agents agreed on it without a trial${vote ? ` (${tallyText(vote)})` : ""}.`;
    }
    case "pinned":
      return "The controller's value became the agreed one without a vote, because it was frozen or forced.";
    case "undo": {
      const cause = vote?.undoneBy ? `, because ${WARNING_TEXTS[vote.undoneBy]}` : "";
      return `The guard undid the change to ${before?.value} at once${cause}. A value that was in force before needs no vote.`;
    }
    default:
      return undefined;
  }
}

export function describeReason(fact: DecisionFact, vote: Vote): string {
  const { finding, decidedBy } = fact.trial;
  if (finding?.kind === "slo" || vote.byInterest?.decidedBy === "slo")
    return describeChoiceOfRepair(fact) ?? "It helped to meet an objective that the service was missing.";
  const tally = ` (${tallyText(vote)}).`;
  if (isByInterest(vote.byInterest)) return reasonText(vote.byInterest).replace(/\.$/, tally);
  return `It ${decidedBy === undefined ? "beat the old value in its trial" : "helped to keep a constraint"}${tally}`;
}

/** What set a repair apart from the other values that were tried. The rule itself is `bestOf` in mabeam/tuning/live/plan.ts. */
function describeChoiceOfRepair({ trial, study, agreed }: DecisionFact): string | undefined {
  const chosen = { ...agreed, ...valuesOf(trial.changes) };
  const own = study.observations.find(({ values }) => includesValues(chosen, values));
  const others = study.observations.filter((one) => one !== own && !includesValues(agreed, one.values));
  if (own === undefined || others.length === 0) return undefined;
  const { excess = 0 } = own;
  const peers = others.filter((one) => (one.excess ?? 0) <= excess);
  if (peers.length === 0)
    return excess === 0
      ? "Only this value ended its trial within all error budgets and constraints."
      : "Of the values tried, it came closest to the objectives.";
  if (excess > 0) return undefined;
  if (!study.memory?.misses.followsLoad)
    return peers.every(({ loss }) => loss.mean > own.loss.mean)
      ? "Of the values that met the objectives, it measured best."
      : undefined;
  const { variable = "", baseValue } = trial.changes[0] ?? {};
  const valueAt = ({ values }: Observation): number => Number(values[variable]);
  const isOnTheWay = (one: Observation): boolean =>
    (valueAt(one) - Number(baseValue)) * (valueAt(own) - valueAt(one)) > 0;
  return peers.every(isOnTheWay)
    ? `${listed(peers.map((one) => String(valueAt(one))))} met the objectives too, but under a rising load the agents take the bigger step.`
    : undefined;
}
