/** Summarises each result over many seeds. Values are in seed order, whichever finished first. */

import {
  mergeResultSpecs,
  type ResultSpec,
  type RunResult,
  resultValue,
} from "../../engine/world/run-result.ts";
import { type MedianInterval, medianInterval } from "./median.ts";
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
