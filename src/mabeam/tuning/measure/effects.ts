/**
 * The effect of a candidate on one goal: directly on its own nodes, and through shared resources on the others (spillover).
 * Effects are logarithms of ratios, so they add up, and no correction can turn a latency negative.
 */

import {
  EMPTY_MOMENTS,
  exp,
  ln,
  median,
  momentsOf,
  rankTestP,
  sumBy,
  varianceOf,
} from "#beam/numeric/index.ts";
import type { Goal, NodeEvidence, Reading, Round, Sample, Samples, Trial } from "../model/index.ts";
import { scaledHistogram } from "./histograms.ts";
import { byNode } from "./outcomes.ts";
import {
  CORRELATION,
  gainBetween,
  isLogarithmic,
  lossOf,
  mergeAll,
  sampleOf,
  samplesOverTime,
} from "./samples.ts";
import { type Estimate, withFewValues } from "./sequential.ts";

/** A node's difference from the others is corrected only in so far as it exceeds so many standard errors. */
const LEVELLING_Z = 2;
/** A control node whose level has moved so much more than the others' has a fault of its own. */
const OUTLIER_GAIN = 0.4;

function haveRatio(goal: Goal, first: Sample, second: Sample): boolean {
  return !isLogarithmic(goal) && first.mean * second.mean > 0;
}

/** How much better the second sample is than the first. Means without a ratio, such as 0 and 5, are compared by their difference. */
export function logGain(goal: Goal, first: Sample, second: Sample): Estimate {
  if (first.count === 0 || second.count === 0) return { gain: 0, error: null };
  if (!haveRatio(goal, first, second)) return gainBetween(goal, first, second);
  const gain = Math.sign(first.mean) * ln(first.mean / second.mean) + 0;
  if (first.count < 2 || second.count < 2) return { gain, error: null };
  const variance = sumBy([first, second], (one) => varianceOf(one) / one.count / (one.mean * one.mean));
  return { gain, error: withFewValues(CORRELATION * Math.sqrt(variance), first.count + second.count - 2) };
}

/** The sample as it would be with this gain. */
export function improvedBy(goal: Goal, sample: Sample, gain: number): Sample {
  const histograms = sample.histograms?.map((one) => scaledHistogram(one, goal.isMaximized ? gain : -gain));
  if (isLogarithmic(goal)) return { ...sample, mean: sample.mean - gain, ...(histograms && { histograms }) };
  const factor = exp(-Math.sign(sample.mean) * gain);
  return { count: sample.count, mean: sample.mean * factor, squares: sample.squares * factor * factor };
}

type Measurements = readonly Pick<Reading, "values" | "histograms">[];

function lossesIn(goal: Goal, readings: Measurements): readonly number[] {
  return readings.flatMap(({ values }) => values[goal.key] ?? []).map((value) => lossOf(goal, value));
}

export function sampleIn(goal: Goal, readings: Measurements): Sample {
  const moments = momentsOf(lossesIn(goal, readings));
  const histograms = readings.map((one) => one.histograms?.[goal.key]).filter((one) => one !== undefined);
  return histograms.length === 0 ? moments : { ...moments, histograms };
}

/** The p-value of a rank test that the typical window of `second` is better than that of `first`; 1 if it is not. */
export function typicalGainP(goal: Goal, first: readonly Reading[], second: readonly Reading[]): number {
  const [old, next] = [lossesIn(goal, first), lossesIn(goal, second)];
  return old.length > 0 && next.length > 0 && median(next) < median(old) ? rankTestP(old, next) : 1;
}

/** Each goal's sample over the readings. It does not copy the samples for each reading. */
function samplesOf(goals: readonly Goal[], readings: readonly Reading[]): Samples {
  return Object.fromEntries(
    goals.map((goal) => [
      goal.key,
      sampleIn(goal.isMaximized ? { ...goal, isMaximized: false } : goal, readings),
    ]),
  );
}

export function readingsIn(rounds: readonly Round[], side?: keyof Round): readonly Reading[] {
  return rounds.flatMap((round) => (side === undefined ? [...round.trial, ...round.control] : round[side]));
}

/** The samples of each node that has readings in these rounds. */
export function evidenceIn(
  goals: readonly Goal[],
  before: readonly Reading[],
  during: readonly Reading[],
): readonly Omit<NodeEvidence, "lastUs">[] {
  return [...new Set(during.map(({ node }) => node))].map((node) => {
    const on = (readings: readonly Reading[]): readonly Reading[] =>
      readings.filter((one) => one.node === node);
    return {
      node,
      before: samplesOf(goals, on(before)),
      during: samplesOf(goals, on(during)),
      windows: on(during).length,
    };
  });
}

type Measured = Pick<NodeEvidence, "before" | "during">;

/** Scales each node's sample by how the node compared with a typical one before the trial. */
export function levelledByRatio(goal: Goal, nodes: readonly Measured[]): (node: Measured) => Sample {
  const known = nodes.map(({ before }) => sampleOf(goal, before)).filter(({ count }) => count >= 2);
  const typical = known.toSorted((a, b) => a.mean - b.mean)[Math.floor((known.length - 1) / 2)];
  return (node) => {
    const [before, during] = [sampleOf(goal, node.before), sampleOf(goal, node.during)];
    if (typical === undefined || !(isLogarithmic(goal) || haveRatio(goal, before, typical))) return during;
    const { gain, error } = logGain(goal, before, typical);
    if (error === null || Math.abs(gain) <= LEVELLING_Z * error) return during;
    const chance = (LEVELLING_Z * error) / gain;
    return improvedBy(goal, during, gain * (1 - chance * chance));
  };
}

/** The trial nodes against the control nodes over the same seconds. */
export interface Comparison extends Estimate {
  readonly control: Sample;
  readonly trial: Sample;
  /** The gain without any correction for how the nodes differed before. */
  readonly rawGain: number;
}

function withoutOutliers<Node extends Measured>(goal: Goal, nodes: readonly Node[]): readonly Node[] {
  const sampleAt = levelledByRatio(goal, nodes);
  const measured = nodes.filter((one) => sampleAt(one).count > 0);
  if (measured.length < 3) return measured;
  const typical = {
    ...sampleAt(measured[0] as Node),
    mean: median(measured.map((one) => sampleAt(one).mean)),
  };
  const worst = measured.reduce((a, b) => (sampleAt(b).mean > sampleAt(a).mean ? b : a));
  const others = mergeAll(measured.filter((one) => one !== worst).map(sampleAt));
  const spread = Math.sqrt(varianceOf(others) / sampleAt(worst).count);
  const isOutlier =
    -logGain(goal, typical, sampleAt(worst)).gain > OUTLIER_GAIN &&
    sampleAt(worst).mean - typical.mean > 4 * spread;
  return isOutlier ? measured.filter((one) => one !== worst) : measured;
}

/** The variance of the mean of these nodes, as a share, from how much they differ. Nodes that drift apart make windows look surer than they are. */
function varianceBetween(goal: Goal, samples: readonly Sample[]): number {
  const measured = samples.filter(({ count }) => count > 0);
  const all = mergeAll(measured);
  return (
    varianceOf(momentsOf(measured.map((one) => logGain(goal, all, one).gain))) / Math.max(1, measured.length)
  );
}

function widened({ gain, error }: Estimate, variance: number): Estimate {
  return { gain, error: error === null ? null : Math.max(error, Math.sqrt(variance)) };
}

export function directEffect(goal: Goal, before: readonly Reading[], rounds: readonly Round[]): Comparison {
  const onTrial = evidenceIn([goal], before, readingsIn(rounds, "trial"));
  const controls = withoutOutliers(goal, evidenceIn([goal], before, readingsIn(rounds, "control")));
  const sampleAt = levelledByRatio(goal, [...onTrial, ...controls]);
  const [control, trial] = [mergeAll(controls.map(sampleAt)), mergeAll(onTrial.map(sampleAt))];
  const raw = (nodes: readonly Measured[]): Sample =>
    mergeAll(nodes.map(({ during }) => sampleOf(goal, during)));
  const between =
    varianceBetween(goal, controls.map(sampleAt)) + varianceBetween(goal, onTrial.map(sampleAt));
  return {
    control,
    trial,
    ...widened(logGain(goal, control, trial), between),
    rawGain: logGain(goal, raw(controls), raw(onTrial)).gain,
  };
}

/**
 * The variance of the mean of these readings, from how the mean of all nodes moves from one window to the next. Noise that
 * meets all nodes at once, such as a burst of requests, does not cancel out between them.
 */
export function varianceOverTime(goal: Goal, readings: readonly Reading[]): number {
  const own = byNode(readings);
  const length = Math.max(0, ...own.map((one) => one.length));
  const means = Array.from({ length }, (_, at) =>
    sampleIn(
      goal,
      own.flatMap((one) => one.at(at - length) ?? []),
    ),
  )
    .filter(({ count }) => count > 0)
    .map(({ mean }) => mean);
  // The median of successive differences is not moved by a step or a trend.
  const jumps = means.slice(1).map((mean, at) => Math.abs(mean - (means[at] as number)));
  return jumps.length < 2 ? 0 : (median(jumps) * median(jumps)) / means.length;
}

/** How much better the same nodes do in `later` than in `earlier`. A node with a fault of its own is left out. */
export function changeOnNodes(goal: Goal, earlier: readonly Reading[], later: readonly Reading[]): Estimate {
  const known = evidenceIn([goal], earlier, later).filter(({ before }) => sampleOf(goal, before).count > 0);
  const nodes = withoutOutliers(goal, known);
  const typical =
    nodes.map(({ before }) => sampleOf(goal, before)).toSorted((a, b) => a.mean - b.mean)[
      Math.floor(nodes.length / 2)
    ] ?? EMPTY_MOMENTS;
  // Both sides get the same correction, so that differences between nodes add no variance.
  const pooled = (field: keyof Measured): Sample =>
    mergeAll(
      nodes.map((one) =>
        improvedBy(goal, sampleOf(goal, one[field]), standsOutBy(goal, sampleOf(goal, one.before), typical)),
      ),
    );
  const changes = momentsOf(
    nodes.map(({ before, during }) => logGain(goal, sampleOf(goal, before), sampleOf(goal, during)).gain),
  );
  const overTime = sumBy([earlier, later], (all) => {
    const own = all.filter(({ node }) => nodes.some((one) => one.node === node));
    const { mean } = sampleIn(goal, own);
    return varianceOverTime(goal, own) / (isLogarithmic(goal) ? 1 : mean * mean || 1);
  });
  return widened(
    logGain(goal, pooled("before"), pooled("during")),
    Math.max(overTime, varianceOf(changes) / Math.max(1, changes.count)),
  );
}

function standsOutBy(goal: Goal, own: Sample, typical: Sample): number {
  const { gain, error } = logGain(goal, own, typical);
  const isComparable = isLogarithmic(goal) || haveRatio(goal, own, typical);
  return isComparable && error !== null && Math.abs(gain) > 2 * LEVELLING_Z * error ? gain : 0;
}

/**
 * The effect if all nodes took the candidate. Each node that takes it is assumed to add as much spillover as one of the
 * trial's did. `share` is the trial's share of the nodes.
 */
export function totalEffect(direct: Estimate, spillover: Estimate, share: number): Estimate {
  const [own, other] = [direct.error, (spillover.error ?? 0) / share];
  return {
    gain: direct.gain + spillover.gain / share,
    error: own === null ? null : Math.sqrt(own * own + other * other),
  };
}

/** What the nodes of a trial with a lease have measured on the old and on the new values. */
export function samplesBySide(
  goal: Goal,
  { nodes, leased, purpose, isClusterWide }: Trial,
): readonly [old: Sample, next: Sample] {
  if (isClusterWide) return samplesOverTime(goal, nodes);
  const sampleAt = levelledByRatio(goal, nodes);
  const on = (isLeased: boolean): Sample =>
    mergeAll(
      nodes
        .filter(({ node }) => leased.includes(node) === isLeased)
        .map(sampleAt)
        .filter(({ count }) => count > 0),
    );
  return purpose === "holdback" ? [on(true), on(false)] : [on(false), on(true)];
}
