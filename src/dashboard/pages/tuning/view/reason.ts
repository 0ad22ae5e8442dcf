/** Why the agents chose a live value, in one sentence. It names a rule only if the record of the decision bears that rule out. */

import { isByInterest, reasonText, tallyText } from "#analysis/narration/vote-wording.ts";
import { listed } from "#beam/base/index.ts";
import type { DecisionFact, ProposalReading } from "#mabeam/platform/index.ts";
import { includesValues, type Observation, valuesOf } from "#mabeam/tuning/model/index.ts";

type Vote = Pick<ProposalReading, "for" | "against" | "byInterest">;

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
