/** Summarises each result over many seeds. Values are in seed order, whichever finished first. */

import { assert } from "#beam/base/index.ts";
import { median, sortedCopy } from "#beam/numeric/index.ts";
import { mergeResultSpecs, type ResultSpec, type RunResult, resultValue } from "#beam/world/run-result.ts";
import { isComparable, marksOf, resultsOf, type SweepRun } from "./sweep-runs.ts";
import { dropCrowdedFields } from "./text-fields.ts";

export interface MetricSummary {
  readonly spec: ResultSpec;
  /** Over the seeds that have a value. */
  readonly interval: MedianInterval;
  readonly values: readonly { readonly seed: number; readonly value: number }[];
  /** Seeds without a value. */
  readonly missing: number;
}

/**
 * The results that some run has a value for, the scenario's own first. A run that is not comparable with complete ones,
 * such as one that a violation stopped, contributes no values.
 */
export function summarise(runs: readonly SweepRun[]): readonly MetricSummary[] {
  const measured = runs
    .flatMap((run) => (run.outcome !== null && isComparable(marksOf(run)) ? run.outcome : []))
    .toSorted((a, b) => a.seed - b.seed);
  const lists: readonly (readonly RunResult[])[] = measured.map(resultsOf);
  const specs = mergeResultSpecs([...measured.map(({ results }) => results), ...lists]);
  return dropCrowdedFields(specs).flatMap((spec) => {
    const values = measured.flatMap(({ seed }, at) => {
      const value = resultValue(lists[at] ?? [], spec);
      return value === null ? [] : { seed, value };
    });
    if (values.length === 0) return [];
    const interval = medianInterval(values.map(({ value }) => value));
    return { spec, interval, values, missing: runs.length - values.length };
  });
}

// The median with a 95 % confidence interval that assumes nothing about the distribution: two order statistics between
// which the true median lies with at least that probability. Source: W. R. Thompson, "On confidence ranges for the
// median", Annals of Mathematical Statistics 7 (1936).

export interface MedianInterval {
  readonly count: number;
  readonly median: number;
  /** Null with fewer than six values: no two of them are far enough apart to promise 95 %. */
  readonly low: number | null;
  readonly high: number | null;
}

/** A larger sample would need another way to sum the binomial distribution. */
const COUNT_MAX = 1_000;
const TAIL = 0.025;

/** `values` is not empty and holds no NaN. */
export function medianInterval(values: readonly number[]): MedianInterval {
  const count = values.length;
  const rank = rankOf(count);
  if (rank === 0) return { count, median: median(values), low: null, high: null };
  const sorted = sortedCopy(values);
  const low = sorted[rank - 1] as number;
  const high = sorted[count - rank] as number;
  return { count, median: median(values), low, high };
}

/** The largest k for which at most 2.5 % of samples have fewer than k values below the median; 0 when there is none. */
function rankOf(count: number): number {
  assert(count >= 1 && count <= COUNT_MAX, "a median interval is taken of 1 to 1000 values");
  let term = 1;
  for (let i = 0; i < count; i++) term *= 0.5;
  let rank = 0;
  for (let below = term; below <= TAIL; below += term) {
    rank++;
    term *= (count - rank + 1) / rank;
  }
  return rank;
}
