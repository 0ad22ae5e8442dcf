/** What the verdicts on a live trial are computed from, and what they say. */

import {
  type Comparison,
  directEffect,
  type Estimate,
  levelOf,
  longestUsIn,
  readingsIn,
  type SteadyState,
  settledRounds,
  steadyState,
  valueOfLoss,
  Z_95,
} from "../measure/index.ts";
import type {
  ClusterEffect,
  Finding,
  Goal,
  HasDefect,
  Interest,
  LiveStudy,
  Pooled,
  Reading,
  Round,
  Sample,
  Slo,
  TrialReadings,
  Verdict,
} from "../model/index.ts";
import { TUNING_BUGS } from "../model/index.ts";

/** A running trial, and the rules that it is judged by. */
export interface Case extends Pick<TrialReadings, "before" | "during" | "stop" | "after"> {
  /** Undefined for a setting without an objective, which only has to do no harm. */
  readonly study: LiveStudy | undefined;
  /** The study's own come first. */
  readonly constraints: readonly Goal[];
  readonly slos: readonly Slo[];
  /** How long a node must have had its values for a window to count. */
  readonly settleUs: number;
  /** How long changes have been seen to take to show; a repair counts only after that. */
  readonly delayUs: number;
  /** The rounds that it may still take. */
  readonly roundsLeft: number;
  /** Its share of the nodes that report. */
  readonly share: number;
  /** An earlier trial of these variables has moved the other nodes too, so they share a resource. */
  readonly isShared?: boolean;
  /** The keys of the constraints that the agreed values are known to break. */
  readonly breached?: readonly string[];
  /** The effect in an earlier, inconclusive trial of the same change. */
  readonly prior?: Estimate;
  /** What earlier trials suggest of this change's effect on an interest. */
  priorFor?(interest: Interest): Estimate | undefined;
  readonly hasDefect: HasDefect;
}

export interface Judgement {
  /** Null means "measure more". */
  readonly verdict: Verdict | null;
  /** The lease ends now, and the verdict waits for the windows after it. */
  readonly isProvisional?: true;
  /** The key of the constraint that has decided. */
  readonly decidedBy?: string;
  readonly finding?: Finding;
  /** The effect on the whole cluster, where it differs from the direct one. */
  readonly total?: Estimate;
  /** How long a change was seen to take to show. */
  readonly settleUs?: number;
  readonly clusterEffect?: ClusterEffect;
  /** For the verdict "suspect", the worst first. */
  readonly suspects?: readonly number[];
}

export const UNDECIDED: Judgement = { verdict: null };

/** The goal whose figures stand for the trial. */
export function mainGoalOf({ study, constraints }: Pick<Case, "study" | "constraints">): Goal {
  return study?.objective ?? (constraints[0] as Goal);
}

/** The earlier readings of the nodes that these readings are from. */
export function pastOf({ before }: Pick<Case, "before">, readings: readonly Reading[]): readonly Reading[] {
  return before.filter(({ node }) => readings.some((one) => one.node === node));
}

/** A candidate's effect on the main goal, over the rounds that show its lasting level. */
export interface LastingEffect extends Comparison, SteadyState {}

export function lastingEffect(given: Case, rounds: readonly Round[]): LastingEffect {
  const found = steadyState(mainGoalOf(given), given.before, rounds);
  const steady = given.hasDefect(TUNING_BUGS.judgesWarmUp) ? { ...found, rounds, trendZ: 0 } : found;
  return { ...steady, ...directEffect(mainGoalOf(given), given.before, steady.rounds) };
}

/** The settled rounds in which every request that ended had begun under the node's present values. */
export function attributableRounds(given: Case): readonly Round[] {
  if (given.hasDefect(TUNING_BUGS.countsEarlierRequests)) return given.during;
  const waitUs = (side: keyof Round): number =>
    Math.max(given.settleUs, longestUsIn(mainGoalOf(given), readingsIn(given.during, side)));
  return settledRounds(given.during, waitUs("trial"), waitUs("control"));
}

/** The rounds behind a trial's figures: the most reliable ones that it has so far. */
export function shownRounds(given: Case): readonly Round[] {
  const choices = [
    attributableRounds(given),
    settledRounds(given.during, given.settleUs),
    settledRounds(given.during, 0),
  ];
  const hasControls = readingsIn(given.during, "control").length > 0;
  const rounds =
    choices.find((one) => one.length > 0 && (!hasControls || readingsIn(one, "control").length > 0)) ??
    given.during;
  return steadyState(mainGoalOf(given), given.before, rounds).rounds;
}

/** The figures of two samples, with the gain of their windows as a share of the first. Null if one of them is empty. */
export function pooledOf(goal: Goal, old: Sample, next: Sample, { gain, error }: Estimate): Pooled | null {
  if (old.count === 0 || next.count === 0) return null;
  const [current, candidate] = [valueOfLoss(goal, old.mean), valueOfLoss(goal, next.mean)];
  const size = Math.abs(current) || Math.abs(candidate) || 1;
  const share = ((current - candidate) * (goal.isMaximized ? -1 : 1)) / size + 0;
  return {
    current: levelOf(goal, old),
    candidate: levelOf(goal, next),
    gain: share,
    margin: error === null ? null : Z_95 * error * Math.abs(gain === 0 ? 1 : share / gain),
  };
}
