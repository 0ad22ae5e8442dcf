/**
 * The verdict on a change that all nodes have taken. A probation compares them with their own past, which shows harm but not
 * its cause. So it can only suspect the change, and a holdback decides.
 */

import {
  budgetZ,
  byNode,
  changeOnNodes,
  type Estimate,
  excessOf,
  excessOverBudgets,
  isMissed,
  logGain,
  mayHideUnfinished,
  missesOnMostNodes,
  outcomesIn,
  readingsIn,
  sampleIn,
  settledRounds,
  steadyState,
} from "../measure/index.ts";
import type { Goal, Reading, Round } from "../model/index.ts";
import { attributableRounds, type Case, type Judgement, mainGoalOf, pastOf, UNDECIDED } from "./evidence.ts";
import {
  breaksConstraint,
  doubtedConstraint,
  harmedSlo,
  lacksMargin,
  leavesUnfinished,
  mayHarmSlo,
  repairedSlo,
  requestRateOf,
} from "./guards.ts";
import { GAIN_MIN } from "./trial.ts";

/** The losses at which a probation looks closer, on all nodes and on one, and the standard errors that it takes. */
const SUSPICIOUS = { all: 0.08, one: 0.25, z: 2.5, zOfOne: 3.5 } as const;
const ROUNDS = {
  brief: 2,
  decide: 3,
  silence: 4,
  minority: 6,
  afterTrial: 6,
  unconfirmed: 14,
  untried: 12,
} as const;
/** A promise of so much must show on the whole cluster. A smaller one may be lost in its noise. */
const LARGE_GAIN = 0.2;
/** The cure of an overload may add to the bad events for so long, until the backlog has drained. */
const BACKLOG_US = 800_000;

/** What is known of a change when its probation begins. */
export type Provenance = "untried" | "tried" | "tried_on_all";

function isLoss({ gain, error }: Estimate, least: number, z: number): boolean {
  return error !== null && -gain > Math.max(least, z * error);
}

/** The nodes that do worse than before, the worst first. */
function suspectsIn(given: Case, readings: readonly Reading[], goal: Goal): readonly number[] {
  const scored = byNode(readings).map((own) => {
    const past = pastOf(given, own);
    const change = logGain(goal, sampleIn(goal, past.length >= 2 ? past : given.before), sampleIn(goal, own));
    const loss = isLoss(change, SUSPICIOUS.one, SUSPICIOUS.zOfOne) ? -change.gain : 0;
    const missed =
      harmedSlo(given.slos, own, [given.before]) === undefined ? 0 : 10 + excessOverBudgets(given.slos, own);
    return { node: (own[0] as Reading).node, harm: missed + loss };
  });
  return scored
    .filter(({ harm }) => harm > 0)
    .toSorted((a, b) => b.harm - a.harm)
    .map(({ node }) => node);
}

function breaksGuard(given: Case, settled: readonly Round[]): boolean {
  const { study, constraints, before } = given;
  const during = readingsIn(settled, "trial");
  const isBroken = constraints.some((goal) => {
    const [control, trial] = [sampleIn(goal, before), sampleIn(goal, during)];
    if (control.count < 2) return settled.length >= ROUNDS.decide && excessOf(goal, trial) > 0;
    return breaksConstraint(goal, { ...changeOnNodes(goal, before, during), control, trial }, settled.length);
  });
  if (isBroken || study === undefined || settled.length < ROUNDS.silence) return isBroken;
  if (sampleIn(study.objective, during).count === 0)
    return sampleIn(study.objective, before).count >= ROUNDS.silence;
  const rate = requestRateOf(study, before);
  return (
    rate !== undefined &&
    leavesUnfinished(changeOnNodes(rate, before, readingsIn(attributableRounds(given), "trial")))
  );
}

/** Whether an SLO that was met is missed by more than chance. A short past may be unable to show that it was better. */
function exceedsBudget({ slos, before }: Case, readings: readonly Reading[]): boolean {
  return slos.some((slo) => {
    const outcomes = outcomesIn(slo, readings);
    const wasMet = !slo.judgesModel && !isMissed(slo, outcomesIn(slo, before));
    return wasMet && isMissed(slo, outcomes) && budgetZ(slo, outcomes) > SUSPICIOUS.z;
  });
}

function suspicion(given: Case, readings: readonly Reading[]): Judgement {
  return { verdict: "suspect", suspects: suspectsIn(given, readings, mainGoalOf(given)) };
}

/** For a change that was made while an SLO was missed. Undefined if the miss is over, or the change was no attempt to end it. */
function repairVerdict(given: Case): Judgement | undefined {
  const { slos, before, during } = given;
  const counted = settledRounds(during, given.delayUs);
  const now = readingsIn(counted.slice(-ROUNDS.brief), "trial");
  if (
    counted.length < ROUNDS.decide ||
    !slos.some((slo) => !slo.judgesModel && isMissed(slo, outcomesIn(slo, now)))
  )
    return undefined;
  // A repair that was not enough must not hold up the search for a better one.
  return repairedSlo(slos, now, before) !== undefined && !mayHarmSlo(slos, now, before)
    ? { verdict: "harmless" }
    : undefined;
}

/** `given.during` has only rounds with requests, so a probation without any stays open. `promisedGain` is that of its trial. */
export function judgeProbation(given: Case, provenance: Provenance, promisedGain = 0): Judgement {
  const { study, slos, before, during, roundsLeft } = given;
  // All nodes have run these values in their trial, and the backlog of its outage may still be draining.
  if (provenance === "tried_on_all")
    return settledRounds(during, 0).length >= ROUNDS.brief ? { verdict: "harmless" } : UNDECIDED;
  const wasMissed = slos.some((slo) => !slo.judgesModel && isMissed(slo, outcomesIn(slo, before)));
  const guarded = readingsIn(wasMissed ? settledRounds(during, BACKLOG_US) : during, "trial");
  const settled = settledRounds(during, given.settleUs);
  if (harmedSlo(slos, guarded, [before]) !== undefined || exceedsBudget(given, guarded)) {
    // A holdback can compare a single node only with its own past, so harm to a minority is measured for longer.
    const isWidespread = slos.some((slo) => missesOnMostNodes(slo, guarded));
    return isWidespread || during.length >= ROUNDS.minority || roundsLeft <= 0
      ? suspicion(given, guarded)
      : UNDECIDED;
  }
  if (breaksGuard(given, settled)) return suspicion(given, readingsIn(settled, "trial"));
  const repaired = wasMissed && provenance === "tried" ? repairVerdict(given) : undefined;
  if (repaired !== undefined) return repaired;
  const goal = mainGoalOf(given);
  const steady = steadyState(goal, before, attributableRounds(given));
  const readings = readingsIn(steady.rounds, "trial");
  // A repair may cost some of the objective.
  const isRepair =
    repairedSlo(slos, readings, before) !== undefined ||
    study?.constraints.some((one) => excessOf(one, sampleIn(one, before)) > 0) === true;
  const change = changeOnNodes(goal, before, readings);
  const isCompared =
    study !== undefined && !isRepair && steady.rounds.length >= ROUNDS.decide && steady.trendZ < SUSPICIOUS.z;
  // A gain that does not show on the whole cluster may have been taken from the other nodes.
  const shortfall = { ...change, gain: change.gain - promisedGain / 2 };
  const isUnconfirmed = isCompared && promisedGain > LARGE_GAIN && shortfall.gain < 0;
  const isLastLook = steady.rounds.length >= ROUNDS.unconfirmed;
  // A gain that has faded shows how late this change does its harm.
  const late = promisedGain > 0 && -steady.shift > promisedGain / 2 && { settleUs: steady.settledUs };
  const isMissing =
    change.gain < GAIN_MIN && isLoss(shortfall, GAIN_MIN, isUnconfirmed && isLastLook ? 1 : SUSPICIOUS.z);
  if (
    isCompared &&
    (isMissing ||
      isLoss(change, SUSPICIOUS.all, SUSPICIOUS.z) ||
      suspectsIn(given, readings, goal).length > 0)
  )
    return { ...suspicion(given, readings), ...late };
  const hasDoubts =
    mayHarmSlo(slos, readingsIn(settled, "trial"), before) ||
    doubtedConstraint(given.constraints, readingsIn(settled, "trial"), before, roundsLeft <= 0) !== undefined;
  const mustWait =
    hasDoubts ||
    lacksMargin(slos, readingsIn(settled, "trial"), before) ||
    (isUnconfirmed && !isLastLook) ||
    !steady.isSteady ||
    mayHideUnfinished(goal, before, readings);
  const isLong = steady.rounds.length >= (provenance === "tried" ? ROUNDS.afterTrial : ROUNDS.untried);
  if (roundsLeft > 0 && (mustWait || !isLong)) return UNDECIDED;
  // Without windows from before the change, only a holdback can tell.
  const isBlind = provenance === "untried" && sampleIn(goal, before).count < 2;
  if (hasDoubts || isBlind) return suspicion(given, readings);
  return { verdict: "harmless", ...late };
}
