/** The values of a goal in several windows as one sample of losses, and the comparison of two such samples. */

import { EMPTY_MOMENTS, exp, ln, mergeMoments, varianceOf } from "#beam/numeric/index.ts";
import type { Goal, Sample, Samples, Trial } from "../model/index.ts";
import { mergeLogHistograms, quantileOf } from "./histograms.ts";
import { type Estimate, withFewValues, Z_95 } from "./sequential.ts";

/** Consecutive windows of a queue are correlated. */
export const CORRELATION = 1.2;

/** Whether the goal is a quantile, such as p95. */
export function isLogarithmic({ statistic }: Goal): boolean {
  return statistic.startsWith("p");
}

/** Lower is better. A quantile is pooled by its logarithm, because one slow request moves a window's by orders of magnitude. */
export function lossOf(goal: Goal, value: number): number {
  const scaled = isLogarithmic(goal) ? ln(Math.max(value, 1e-9)) : value;
  return (goal.isMaximized ? -scaled : scaled) + 0;
}

export function valueOfLoss(goal: Goal, loss: number): number {
  const scaled = (goal.isMaximized ? -loss : loss) + 0;
  return isLogarithmic(goal) ? exp(scaled) : scaled;
}

export function sampleOf(goal: Goal, samples: Samples): Sample {
  const sample = samples[goal.key] ?? EMPTY_MOMENTS;
  return goal.isMaximized ? { ...sample, mean: 0 - sample.mean } : sample;
}

export function mergeAll(samples: readonly Sample[]): Sample {
  const merged = samples.reduce<Sample>(mergeMoments, EMPTY_MOMENTS);
  return samples.some(({ histograms }) => histograms !== undefined)
    ? { ...merged, histograms: samples.flatMap(({ histograms = [] }) => histograms) }
    : merged;
}

/** The same sample with its histograms merged into one, which takes less room in the replicated state. It no longer shows bursts. */
export function compacted(sample: Sample): Sample {
  return sample.histograms === undefined
    ? sample
    : { ...sample, histograms: [mergeLogHistograms(sample.histograms)] };
}

/**
 * A sample's figure in the metric's unit, made worse by `z` standard errors. The mean of small windows' quantiles is far
 * below the quantile of all their events, so histograms come first where the sample has them.
 */
export function levelOf(goal: Goal, sample: Sample, z = 0): number {
  const { mean, count, histograms } = sample;
  if (histograms === undefined)
    return valueOfLoss(goal, z === 0 ? mean : mean + z * Math.sqrt(varianceOf(sample) / Math.max(1, count)));
  const p = Number(goal.statistic.slice(1)) / 100;
  return quantileOf(histograms, p, goal.isMaximized ? -z : z);
}

/** A sample's figure as a loss. */
export function lossOfLevel(goal: Goal, sample: Sample): number {
  return sample.histograms === undefined ? sample.mean : lossOf(goal, levelOf(goal, sample));
}

/** How much better the second sample's merged quantile is than the first's. Undefined unless both have histograms. */
export function quantileGain(goal: Goal, first: Sample, second: Sample): Estimate | undefined {
  if (first.histograms === undefined || second.histograms === undefined) return undefined;
  const gainAt = (z: number): number =>
    lossOf(goal, levelOf(goal, first, z)) - lossOf(goal, levelOf(goal, second, -z));
  const gain = gainAt(0);
  // A quantile's interval is lopsided, and only the side towards no effect puts the gain in doubt.
  return { gain, error: Math.abs(gain - gainAt(-Math.sign(gain) * Z_95)) / Z_95 };
}

/** How much lower the second loss is than the first, as a share. */
export function gainBetween(goal: Goal, first: Sample, second: Sample): Estimate {
  const size = isLogarithmic(goal) ? 1 : Math.max(Math.abs(first.mean), Math.abs(second.mean)) || 1;
  const gain = (first.mean - second.mean) / size;
  if (first.count < 2 || second.count < 2) return { gain, error: null };
  const error = CORRELATION * Math.sqrt(varianceOf(first) / first.count + varianceOf(second) / second.count);
  return { gain, error: withFewValues(error, first.count + second.count - 2) / size };
}

/** How far a sample is beyond the goal's limit, in the metric's unit, if it is worse by `z` standard errors. */
export function excessOf(goal: Goal, sample: Sample, z = 0): number {
  if (goal.limit === null || sample.count === 0) return 0;
  return Math.max(0, (levelOf(goal, sample, z) - goal.limit) * (goal.isMaximized ? -1 : 1));
}

/** What all nodes have measured before and during a trial. */
export function samplesOverTime(goal: Goal, nodes: Trial["nodes"]): readonly [old: Sample, next: Sample] {
  const all = (field: "before" | "during"): Sample =>
    mergeAll(nodes.map((one) => sampleOf(goal, one[field])));
  return [all("before"), all("during")];
}
