/** How the agreed values of a study do, from the nodes' newest windows: their load, their level and the SLOs that they miss. */

import { median, sumBy } from "#beam/numeric/index.ts";
import type { Goal, LiveStudy, Misses, NodeLoads, Reading, Sample, Slo } from "../model/index.ts";
import { sampleIn, varianceOverTime } from "./effects.ts";
import {
  byNode,
  eventsIn,
  isClearlyMissed,
  isMissed,
  isOverBudget,
  missesOnMostNodes,
  outcomesIn,
} from "./outcomes.ts";
import { excessOf, mergeAll } from "./samples.ts";

/** How many windows are assessed: at most, and to see whether a miss is still going on. */
const WINDOWS = { long: 16, short: 4 } as const;

/** The newest readings of each node. */
export function newest(readings: readonly Reading[], count: number): readonly Reading[] {
  return byNode(readings).flatMap((own) => own.slice(-count));
}

/** The goal that shows a study's load: the one that it declares, or else the rate of its objective's events. */
export function loadGoalOf({ load, completions }: LiveStudy): Goal | null {
  return load ?? completions;
}

/** Events per second and node, and the node-seconds that they were counted over. */
export interface Load {
  readonly rate: number;
  readonly seconds: number;
  readonly nodeLoads?: NodeLoads;
}

export function loadIn({ key }: Goal, readings: readonly Reading[]): Load | undefined {
  const rates = readings.flatMap(({ values }) => values[key] ?? []);
  return rates.length === 0
    ? undefined
    : { rate: sumBy(rates, (one) => one) / rates.length, seconds: rates.length / 2 };
}

/**
 * The load of all `nodes`, where only some may have readings. The others are taken to have changed by the same factor since
 * `known`, so leaving out a busy or an idle node is no change of load.
 */
export function loadOnSameNodes(
  goal: Goal,
  readings: readonly Reading[],
  nodes: readonly number[],
  known: NodeLoads = {},
): Load | undefined {
  const measured = nodes.flatMap((node) => {
    const load = loadIn(
      goal,
      readings.filter((one) => one.node === node),
    );
    return load === undefined ? [] : { node, ...load };
  });
  if (measured.length === 0) return undefined;
  const total = sumBy(measured, ({ rate }) => rate);
  const earlier = sumBy(measured, ({ node, rate }) => known[node] ?? rate);
  const entries = nodes.flatMap((node) => {
    const inferred = known[node] && known[node] * (earlier > 0 ? total / earlier : 1);
    const own = measured.find((one) => one.node === node)?.rate ?? inferred;
    return own === undefined ? [] : [[node, own] as const];
  });
  const rate = sumBy(entries, ([, own]) => own) / entries.length;
  // These are the node-seconds over which an even load would be measured as precisely.
  const weights = measured.map((one) => ({ ...one, rate: one.rate + (known[one.node] ?? one.rate) }));
  const [part, whole] = [total + earlier, sumBy(entries, ([node, own]) => own + (known[node] ?? own))];
  const seconds =
    part === 0
      ? sumBy(measured, (one) => one.seconds)
      : (entries.length * part * part) / whole / sumBy(weights, (one) => one.rate / one.seconds);
  return { rate, seconds: Math.round(1_000 * seconds) / 1_000, nodeLoads: Object.fromEntries(entries) };
}

/** Whether the load differs from the known rate by this factor, and by more than Poisson arrivals would. */
export function loadDiffers({ rate, seconds }: Load, known: Load, factor: number, z: number): boolean {
  const [low, high] = [Math.min(rate, known.rate), Math.max(rate, known.rate)];
  return (
    high > factor * low &&
    high - low > z * Math.sqrt(((high + low) / 2) * (1 / seconds + 1 / Math.max(1, known.seconds)))
  );
}

/** The sample of these readings with the mean of a typical node, so that one slow node does not move it. Histograms keep all events. */
export function typicalLevel(goal: Goal, readings: readonly Reading[]): Sample | null {
  const samples = byNode(readings)
    .map((own) => sampleIn(goal, own))
    .filter(({ count }) => count > 0);
  if (samples.length === 0) return null;
  const { count, squares, histograms } = mergeAll(samples);
  const within = sumBy(samples, (one) => one.squares);
  const freedom = count - samples.length;
  const independent = freedom > 0 ? (within * (count - 1)) / freedom : squares;
  return {
    count,
    mean: median(samples.map(({ mean }) => mean)),
    squares: Math.max(independent, varianceOverTime(goal, readings) * count * (count - 1)),
    ...(histograms && { histograms }),
  };
}

/** How far these readings are beyond the study's constraints. */
export function excessOverConstraints({ constraints }: LiveStudy, readings: readonly Reading[]): number {
  return sumBy(constraints, (goal) => excessOf(goal, sampleIn(goal, readings)));
}

/**
 * The SLOs that the readings miss. Null if the readings show neither a miss nor that all SLOs are met. An SLO on
 * a model is left out.
 */
export function missesIn(all: readonly Slo[], readings: readonly Reading[]): Misses | null {
  const slos = all.filter(({ judgesModel }) => !judgesModel);
  const [last, short, long] = [1, WINDOWS.short, WINDOWS.long].map((count) => newest(readings, count)) as [
    Reading[],
    Reading[],
    Reading[],
  ];
  const isOngoing = (slo: Slo): boolean => isOverBudget(slo, outcomesIn(slo, last));
  const clearIn = (slo: Slo): readonly Reading[] | undefined =>
    isOngoing(slo) ? [last, short].find((one) => isClearlyMissed(slo, outcomesIn(slo, one))) : undefined;
  const hasLongMiss = (slo: Slo): boolean =>
    long.length >= 2 * short.length && [short, long].every((one) => isMissed(slo, outcomesIn(slo, one)));
  const missed = slos.filter((slo) => clearIn(slo) !== undefined || hasLongMiss(slo));
  if (missed.length > 0)
    return {
      slos: missed.map(({ id }) => id),
      isSevere: missed.some((slo) => missesOnMostNodes(slo, clearIn(slo) ?? [])),
    };
  const recent = newest(readings, 2);
  const isMet = slos.every((slo) => !isOverBudget(slo, outcomesIn(slo, recent)));
  const hasEvents = slos.some((slo) => eventsIn(outcomesIn(slo, recent)) > 0);
  return isMet && hasEvents && recent.length > last.length ? { slos: [], isSevere: false } : null;
}
