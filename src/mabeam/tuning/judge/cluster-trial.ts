/**
 * The verdict on values that all nodes run during an outage. A backlog needs time to drain, so the trial lasts for as long as
 * the cluster keeps improving. Only the SLOs can make it a winner; the objective shows progress while all requests are still bad.
 */

import {
  badShare,
  changeOnNodes,
  eventsIn,
  excessOverBudgets,
  isOverBudget,
  logGain,
  longestUsIn,
  outcomesIn,
  readingsIn,
  sampleIn,
  settledRounds,
} from "../measure/index.ts";
import type { ClusterEffect, Counted, LiveStudy, Round, Slo } from "../model/index.ts";
import { type Case, type Judgement, UNDECIDED } from "./evidence.ts";
import { breaksConstraint, harmedSlo, repairedSlo } from "./guards.ts";

/** From this share of bad events on, a miss is an outage, in which a trial on all nodes has little to lose. */
const OUTAGE_SHARE = 2 / 3;
/** The relief that tells two values apart, and the one that wins. */
const RELIEF = { clear: 0.12, wins: 0.5 } as const;
/** The gain that counts as progress, and the one that tells two values apart. */
const GAIN = { progress: 0.06, clear: 0.15 } as const;
/** The rounds that give a level, that show a cure, and that any other verdict takes at least. */
const ROUNDS = { level: 2, cure: 3, least: 5 } as const;
/** The rounds without progress that end a trial: while all is still bad, and once the backlog has begun to drain. */
const STALL_ROUNDS = { saturated: 3, draining: 12 } as const;
/** The logarithm of the factor by which the load must fall to explain a recovery. */
const LOAD_FALL = 0.3;

export const NO_EFFECT: ClusterEffect = { relief: 0, gain: 0 };

export function isOutage(slos: readonly Slo[], readings: readonly Counted[]): boolean {
  return slos.some(
    (slo) => !slo.judgesModel && badShare(outcomesIn(slo, readings)) > Math.max(OUTAGE_SHARE, slo.budget),
  );
}

/** 1 if the first effect is clearly better, -1 if it is clearly worse, and else 0. */
export function compareEffects(first: ClusterEffect, second: ClusterEffect): number {
  const [relief, gain] = [first.relief - second.relief, first.gain - second.gain];
  if (Math.abs(relief) > RELIEF.clear) return Math.sign(relief);
  return Math.abs(gain) > GAIN.clear ? Math.sign(gain) : 0;
}

function effectIn({ slos, before }: Case, { objective }: LiveStudy, rounds: readonly Round[]): ClusterEffect {
  const now = readingsIn(rounds);
  const excess = excessOverBudgets(slos, before);
  // Values under which no request ends have no bad events either.
  const isSilent = slos.some(
    (slo) =>
      !slo.judgesModel && isOverBudget(slo, outcomesIn(slo, before)) && eventsIn(outcomesIn(slo, now)) === 0,
  );
  const relief = isSilent || excess === 0 ? 0 : 1 - excessOverBudgets(slos, now) / excess;
  return {
    // An outage takes its last good events by itself, so then only the objective can show that values are worse.
    relief: isOutage(slos, before) ? Math.max(0, relief) : relief,
    gain: logGain(objective, sampleIn(objective, before), sampleIn(objective, now)).gain,
  };
}

/** The number of rounds since the cluster last made progress. It counts from its worst, because an inherited backlog peaks late. */
function stalledRounds(effects: readonly ClusterEffect[]): number {
  const worst = effects.reduce((a, b) => (b.gain < a.gain ? b : a));
  let [best, bestAt] = [worst, 0];
  for (const [at, { relief, gain }] of [...effects.entries()].slice(effects.indexOf(worst)))
    if (relief > best.relief + RELIEF.clear || gain > best.gain + GAIN.progress)
      [best, bestAt] = [{ relief: Math.max(relief, best.relief), gain: Math.max(gain, best.gain) }, at];
  return effects.length - 1 - bestAt;
}

/** An SLO that was met even in the outage and is missed now, or a broken constraint. */
function newHarm({ slos, constraints, before, during, settleUs }: Case): Judgement | undefined {
  const settled = settledRounds(during, settleUs).slice(-ROUNDS.least);
  const now = readingsIn(settled);
  const met = slos.filter((slo) => !isOverBudget(slo, outcomesIn(slo, before)));
  const finding = harmedSlo(met, now, [before]);
  if (finding !== undefined) return { verdict: "harmful", finding };
  const broken = constraints.find((goal) => {
    const sides = { control: sampleIn(goal, before), trial: sampleIn(goal, now) };
    return breaksConstraint(goal, { ...changeOnNodes(goal, before, now), ...sides }, settled.length);
  });
  return broken && { verdict: "harmful", decidedBy: broken.key };
}

interface Search {
  /** The best effect of the values that were tried before. */
  readonly best: ClusterEffect;
  /** Something beside this trial says that the outage would not have ended by itself. */
  readonly isCorroborated: boolean;
  /** How long values that have eased the outage before run at least, unless they end the outage or do harm. 0 for others. */
  readonly waitUs: number;
}

export function judgeClusterTrial(
  given: Case,
  study: LiveStudy,
  { best, isCorroborated, waitUs }: Search,
): Judgement {
  const { slos, before, roundsLeft } = given;
  const rounds = settledRounds(given.during, 0);
  if (rounds.length < ROUNDS.cure) return UNDECIDED;
  const recent = rounds.slice(-ROUNDS.cure);
  const now = readingsIn(recent);
  if (study.load !== null && changeOnNodes(study.load, before, now).gain > LOAD_FALL)
    return { verdict: "conditions_changed" };
  const harm = newHarm(given);
  if (harm !== undefined) return { ...harm, clusterEffect: { relief: -1, gain: 0 } };
  const clusterEffect = effectIn(given, study, recent);
  const { relief } = clusterEffect;
  const ageUs = Math.max(...now.map((one) => one.ageUs));
  const stalled = stalledRounds(
    rounds
      .slice(ROUNDS.level - 1)
      .map((_, at) => effectIn(given, study, rounds.slice(at, at + ROUNDS.level))),
  );
  const order = compareEffects(clusterEffect, best);
  // Until then, the slowest requests had begun under other values.
  const settleUs = Math.max(given.settleUs, waitUs, longestUsIn(study.objective, now));
  const isSettled = rounds.length >= ROUNDS.least && ageUs >= settleUs;
  const patience =
    waitUs > 0 || (relief > RELIEF.clear && order >= 0) ? STALL_ROUNDS.draining : STALL_ROUNDS.saturated;
  const isOver = roundsLeft <= 0 || (isSettled && stalled >= patience);
  if (!isOver && (relief < 1 || ageUs < given.settleUs)) return UNDECIDED;
  const finding = relief >= RELIEF.wins ? repairedSlo(slos, now, before) : undefined;
  if (finding === undefined)
    return { verdict: compareEffects(clusterEffect, NO_EFFECT) < 0 ? "worse" : "no_gain", clusterEffect };
  return isCorroborated
    ? { verdict: "better", finding, clusterEffect }
    : { verdict: "not_sure", finding: { kind: "unconfirmed" }, clusterEffect };
}
