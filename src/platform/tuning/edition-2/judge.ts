/**
 * Edition 2's verdicts on a live trial. The nodes with the new values are compared with the others over the same
 * seconds, so a surge or a crash changes both sides alike.
 */

import { median, sumBy, varianceOf } from "../../../engine/numeric/index.ts";
import {
  type Estimate,
  excessOf,
  gainBetween,
  isSignificant,
  mergeAll,
  reversed,
  sampleOf,
  testGain,
  valueOfLoss,
  Z_95,
} from "../measure/index.ts";
import type { Criteria, Goal, NodeEvidence, Pooled, Sample, Trial, Verdict } from "../model/index.ts";
import { type HasDefect, TUNING_BUGS } from "../model/index.ts";

/** Shares of the objective: the least gain worth a change, and the loss that counts as harm. */
const GAIN_MIN = 0.04;
const SEVERE = 0.5;
/** The least loss for which a change is rolled back, and the one that makes probation look closer. */
const ROLLBACK_MIN = 0.1;
const SUSPICIOUS = { loss: 0.2, z: 2.5 } as const;
const ROUNDS_MIN = { worse: 2, better: 3, guardrail: 4, harmless: 6 } as const;
/** After so many rounds a search goes on only with a candidate that looks better by this many standard errors. */
const PROMISING = { rounds: 8, z: 1.5 } as const;

/** The nodes on the old values against those on the new ones. */
interface Sides extends Estimate {
  readonly old: Sample;
  readonly next: Sample;
}

/** A node that stood out before the trial, such as a slow one, is compared with itself. */
export function levelled(goal: Goal, nodes: readonly NodeEvidence[]): (node: NodeEvidence) => Sample {
  const known = nodes.map(({ before }) => sampleOf(goal, before)).filter(({ count }) => count >= 2);
  const usual = known.toSorted((a, b) => a.mean - b.mean)[Math.floor((known.length - 1) / 2)];
  return (node) => {
    const [before, during] = [sampleOf(goal, node.before), sampleOf(goal, node.during)];
    if (usual === undefined || during.count === 0) return during;
    const { gain, error } = gainBetween(goal, before, usual);
    const standsOut = error !== null && Math.abs(gain) > Math.max(SUSPICIOUS.loss, SUSPICIOUS.z * error);
    return standsOut ? { ...during, mean: during.mean - before.mean + usual.mean } : during;
  };
}

export function sidesOf(goal: Goal, { nodes, leased, purpose }: Trial): Sides {
  const sampleAt = levelled(goal, nodes);
  const on = (isLeased: boolean): readonly Sample[] =>
    nodes
      .filter(({ node }) => leased.includes(node) === isLeased)
      .map(sampleAt)
      .filter(({ count }) => count > 0);
  const [few, many] = [mergeAll(on(true)), mergeAll(on(false))];
  const [old, next] = purpose === "holdback" ? [few, many] : [many, few];
  if (few.count === 0 || many.count === 0) return { old, next, gain: 0, error: null };
  const { gain, error } = gainBetween(goal, old, next);
  // One node of the majority that has got slow meanwhile must not make the minority look good.
  const typical = median(on(false).map(({ mean }) => mean));
  const isOneNode = few.mean < many.mean && typical - few.mean < (many.mean - few.mean) / 3;
  return { old, next, gain, error: isOneNode ? null : error };
}

function isBroken(goal: Goal, sides: Sides, rounds: number): boolean {
  if (!isSignificant(reversed(sides))) return false;
  return goal.limit === null
    ? -sides.gain > SEVERE && rounds >= ROUNDS_MIN.guardrail
    : excessOf(goal, sides.next) > 0;
}

/** The old values break this constraint beyond doubt, and the new ones do better. */
function isRepaired(goal: Goal, sides: Sides): boolean {
  const { old } = sides;
  const doubt = Z_95 * Math.sqrt(varianceOf(old) / Math.max(1, old.count));
  return isSignificant(sides) && excessOf(goal, { ...old, mean: old.mean - doubt }) > 0;
}

/** The objective has events where the old values run, and none where the new ones do. */
function isSilenced({ old, next }: Sides, rounds: number): boolean {
  return next.count === 0 && rounds >= ROUNDS_MIN.guardrail && old.count >= rounds;
}

interface Judgement {
  readonly pooled: Pooled | null;
  readonly verdict: Verdict | null;
  readonly decidedBy?: string;
  /** For the verdict "suspect", the worst first. */
  readonly suspects?: readonly number[];
}

function pooledOf(goal: Goal, { old, next, gain, error }: Sides): Pooled | null {
  if (old.count === 0 || next.count === 0) return null;
  const [current, candidate] = [valueOfLoss(goal, old.mean), valueOfLoss(goal, next.mean)];
  const size = Math.abs(current) || Math.abs(candidate) || 1;
  const share = ((current - candidate) * (goal.isMaximized ? -1 : 1)) / size + 0;
  return {
    current,
    candidate,
    gain: share,
    margin: error === null ? null : Z_95 * error * (gain === 0 ? 1 : share / gain),
  };
}

/** For a trial with a lease. A verdict of null means "measure more". */
export function judgeByNodes(
  trial: Trial,
  { study, constraints }: Criteria,
  hasDefect: HasDefect,
): Judgement {
  const { rounds, roundsMax, purpose } = trial;
  const main = study?.objective ?? (constraints[0] as Goal);
  const sides = sidesOf(main, trial);
  const ended = (verdict: Verdict | null, by?: Goal): Judgement => ({
    pooled: pooledOf(main, sides),
    verdict,
    ...(by && { decidedBy: by.key }),
  });
  const isLast = rounds >= roundsMax;
  if (hasDefect(TUNING_BUGS.neverStopsEarly) && !isLast) return ended(null);
  const limits = constraints.map((goal) => ({ goal, sides: sidesOf(goal, trial) }));
  const broken = limits.find((one) => isBroken(one.goal, one.sides, rounds));
  if (broken !== undefined) return ended("harmful", broken.goal);
  if (study === undefined) return ended(rounds >= ROUNDS_MIN.harmless || isLast ? "harmless" : null);
  const own = limits.slice(0, study.constraints.length);
  const repaired = own.find((one) => isRepaired(one.goal, one.sides));
  if (repaired !== undefined) {
    if (rounds < ROUNDS_MIN.worse) return ended(null);
    // A candidate that still breaks the constraint is only a step on the way, and needs no precise objective.
    if (purpose === "holdback") return ended("harmless");
    if (rounds >= ROUNDS_MIN.better || excessOf(repaired.goal, repaired.sides.next) > 0)
      return ended("better", repaired.goal);
  }
  if (isSilenced(sides, rounds) || (-sides.gain > SEVERE && isSignificant(reversed(sides))))
    return ended("harmful");
  if (purpose === "holdback") {
    const tested = testGain(reversed(sides), { gainMin: ROLLBACK_MIN, rounds, roundsMax });
    return ended(
      rounds < ROUNDS_MIN.better || tested === undefined
        ? null
        : tested === "better"
          ? "harmful"
          : "harmless",
    );
  }
  const tested = testGain(sides, { gainMin: GAIN_MIN, rounds, roundsMax });
  const isOutside = own.some((one) => excessOf(one.goal, one.sides.next) > excessOf(one.goal, one.sides.old));
  if (tested === "better" && isOutside) return ended(isLast ? "not_sure" : null);
  if (tested !== undefined)
    return ended(rounds >= ROUNDS_MIN[tested === "worse" ? "worse" : "better"] || isLast ? tested : null);
  const isPromising = sides.error !== null && sides.gain > PROMISING.z * sides.error;
  return ended(purpose === "search" && rounds >= PROMISING.rounds && !isPromising ? "not_sure" : null);
}

/** For a probation, which compares each node with itself before the change. That shows harm, but not its cause. */
export function watchNodes(trial: Trial, { study, constraints }: Criteria): Judgement {
  const { nodes, rounds, roundsMax } = trial;
  const goals = [...(study === undefined ? [] : [study.objective]), ...constraints];
  const allOf = (goal: Goal, field: "before" | "during"): Sample =>
    mergeAll(nodes.map((one) => sampleOf(goal, one[field])));
  const harmOf = (goal: Goal, before: Sample, during: Sample): number => {
    const isObjective = goal === study?.objective;
    if (during.count === 0)
      return isObjective && before.count >= ROUNDS_MIN.guardrail && rounds >= ROUNDS_MIN.guardrail ? 1 : 0;
    const { gain, error } = gainBetween(goal, before, during);
    if (error === null || -gain <= SUSPICIOUS.z * error) return 0;
    if (goal.limit !== null) return excessOf(goal, during) > 0 ? -gain : 0;
    return (isObjective ? -gain > SUSPICIOUS.loss : -gain > SEVERE && rounds >= ROUNDS_MIN.guardrail)
      ? -gain
      : 0;
  };
  const harmAt = ({ before, during, windows }: NodeEvidence): number =>
    windows === 0
      ? 0
      : sumBy(goals, (goal) => {
          const own = sampleOf(goal, before);
          return harmOf(goal, own.count >= 2 ? own : allOf(goal, "before"), sampleOf(goal, during));
        });
  const main = goals[0] as Goal;
  const [old, next] = [allOf(main, "before"), allOf(main, "during")];
  const pooled = pooledOf(main, { old, next, ...gainBetween(main, old, next) });
  const harmed = nodes.filter((one) => harmAt(one) > 0).toSorted((a, b) => harmAt(b) - harmAt(a));
  const isSuspect =
    harmed.length > 0 || goals.some((goal) => harmOf(goal, allOf(goal, "before"), allOf(goal, "during")) > 0);
  if (isSuspect) return { pooled, verdict: "suspect", suspects: harmed.map(({ node }) => node) };
  // Without windows from before the change, only a holdback can tell.
  const isBlind = old.count < 2 && next.count >= 2;
  return { pooled, verdict: rounds < roundsMax ? null : isBlind ? "suspect" : "harmless", suspects: [] };
}
