/**
 * The best point by all agents' observations together. Under noise no single comparison finds a small gain, but a Gaussian
 * process over everything that the team has measured does.
 */

import { median, mergeMoments, nextOpenUnit, sumBy, type UniformSource } from "#beam/numeric/index.ts";
import { expectAt, processOf } from "#ml/samplers/index.ts";
import type { VariableSpec } from "../../../variables/index.ts";
import { includesValues, type Observation, type Sample, type Values } from "../../model/index.ts";
import { isNumeric, placeOf, valuesAt } from "../../search/index.ts";

/** A trial is worth its calls if the predicted gain is so many standard errors, and this share of the loss. */
const WORTH = { z: 1.5, share: 0.005 } as const;
/** Of the kernel, as a share of each range. Sharper features are left to the pattern search. */
const LENGTH_SCALE = 0.5;
const RANDOM_LOOKS = 48;
/** The observations that a model of numeric variables needs. */
export const POINTS_MIN = 24;

function mergedByPoint(observations: readonly Observation[]): readonly Observation[] {
  const points: Observation[] = [];
  for (const { values, loss } of observations) {
    const at = points.findIndex((one) => includesValues(one.values, values));
    if (at < 0) points.push({ values, loss });
    else points[at] = { values, loss: mergeMoments((points[at] as Observation).loss, loss) };
  }
  return points;
}

/** The variance of one sample, over all points. */
function noiseOf(points: readonly Observation[]): number {
  return (
    sumBy(points, ({ loss }) => loss.squares) /
    Math.max(
      1,
      sumBy(points, ({ loss }) => loss.count - 1),
    )
  );
}

interface Search {
  readonly specs: readonly VariableSpec[];
  readonly observations: readonly Observation[];
  readonly current: Values;
  readonly isAllowed: (values: Values) => boolean;
}

/** Undefined while nothing is likely to beat the current values. */
export function recommend(search: Search, source: UniformSource): Values | undefined {
  const points = mergedByPoint(search.observations);
  if (!search.specs.some(isNumeric)) return bestMean(points, search);
  return search.observations.length < POINTS_MIN ? undefined : bestExpected(points, search, source);
}

function isWorth(current: number, best: number, variance: number): boolean {
  return current - best > Math.max(WORTH.z * Math.sqrt(variance), WORTH.share * Math.abs(current));
}

function bestMean(points: readonly Observation[], { current, isAllowed }: Search): Values | undefined {
  const base = points.find(({ values }) => includesValues(values, current))?.loss;
  const noise = noiseOf(points);
  const pessimistic = ({ mean, count }: Sample): number => mean + WORTH.z * Math.sqrt(noise / count);
  const [best] = points
    .filter(({ values }) => isAllowed(values))
    .sort((a, b) => pessimistic(a.loss) - pessimistic(b.loss));
  if (base === undefined || best === undefined) return undefined;
  return isWorth(base.mean, best.loss.mean, noise / base.count + noise / best.loss.count)
    ? best.values
    : undefined;
}

function bestExpected(
  points: readonly Observation[],
  { specs, current, isAllowed }: Search,
  source: UniformSource,
): Values | undefined {
  const means = points.map(({ loss }) => loss.mean);
  const [centre, least] = [median(means), Math.min(...means)];
  // A cliff would bend the model everywhere, and only the good region matters.
  const clipped = means.map((mean) => Math.min(mean, centre + 3 * (centre - least)) - centre);
  const noise =
    median(points.map(({ loss }) => loss.squares / Math.max(1, loss.count - 1))) /
    median(points.map(({ loss }) => loss.count));
  const signal = 4 * (sumBy(clipped, (value) => value * value) / points.length);
  if (!(signal > 0)) return undefined;
  const settings = {
    scales: Float64Array.from(specs, () => 1 / (LENGTH_SCALE * LENGTH_SCALE)),
    noise: Math.max(1e-4, noise / signal),
  };
  const rows = Float64Array.from(points.flatMap(({ values }) => placeOf(specs, values)));
  const process = processOf(
    specs.map((spec) => !isNumeric(spec)),
    settings,
    rows,
    Float64Array.from(clipped),
  );
  const at = (values: Values) => ({ values, ...expectAt(process, placeOf(specs, values)) });
  const looks = Array.from({ length: RANDOM_LOOKS }, () =>
    valuesAt(
      specs,
      specs.map(() => nextOpenUnit(source)),
    ),
  );
  const promising = points.toSorted((a, b) => a.loss.mean - b.loss.mean).slice(0, RANDOM_LOOKS / 4);
  const pessimistic = ({ mean, variance }: ReturnType<typeof at>): number => mean + Math.sqrt(variance);
  const [best] = [...promising.map(({ values }) => values), ...looks]
    .filter(isAllowed)
    .map(at)
    .sort((a, b) => pessimistic(a) - pessimistic(b));
  const base = at(current);
  return best && isWorth(base.mean + centre, best.mean + centre, base.variance + best.variance)
    ? best.values
    : undefined;
}
