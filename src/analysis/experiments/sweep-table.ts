/** A sweep as a table with one row for each run, and as CSV. */

import { resultValue } from "#beam/world/run-result.ts";
import { csvTable } from "../exports/csv.ts";
import type { SweepPoint } from "./sweep.ts";
import type { SweepAnswer } from "./sweep-answer.ts";
import { isComparable, markText, type RunMark, resultsOf, type SweepRun } from "./sweep-runs.ts";

export interface SweepRow {
  readonly values: SweepPoint;
  readonly seed: number;
  /** The run's value for each of the answer's `results`, in their order. */
  readonly results: readonly (number | null)[];
  /** Whether the run met all objectives and constraints; null if there are none, or if the run is not comparable. */
  readonly meetsLimits: boolean | null;
  readonly marks: readonly RunMark[];
  /** The digest of the run's history, by which a replay is verified; null if the run failed. */
  readonly hash: string | null;
}

/** One row for each finished run, ordered by point and then by seed. The runs in which the agents chose the values come last. */
export function sweepRows(answer: SweepAnswer, runs: readonly SweepRun[]): readonly SweepRow[] {
  const outcomes = new Map(
    runs.map(({ values, seed, outcome }) => [JSON.stringify([values, seed]), outcome]),
  );
  return [...answer.points, ...answer.agents].flatMap(({ values, runs: answered }) =>
    answered.map(({ seed, missed, marks }) => {
      const outcome = outcomes.get(JSON.stringify([values, seed]));
      const own = outcome && resultsOf(outcome);
      return {
        values,
        seed,
        results: answer.results.map((spec) => (own ? resultValue(own, spec) : null)),
        meetsLimits: answer.limits.length > 0 && isComparable(marks) ? missed.length === 0 : null,
        marks,
        hash: outcome?.hash ?? null,
      };
    }),
  );
}

/**
 * `measure --csv` writes one row for each run, by [the rules of all CSV files](docs/reference/formats.md#exports).
 *
 * | columns | contents |
 * |---|---|
 * | one for each varied name | The value. It is empty where the agents chose it. A name that another column has too gets `vary/` in front. |
 * | `seed` | |
 * | one for each result, by its id | In the result's unit. A run that stopped early has the values of that moment. |
 * | `meets_limits` | `true` or `false`: whether it met all objectives and constraints. It is empty without any, and for a run that failed, violated an invariant or lost its fixed value. |
 * | `marks` | What went wrong in the run, such as a skipped action. |
 * | `hash` | The hash at the run's end. |
 *
 * @format Measurement
 */
export function sweepCsv(answer: SweepAnswer, runs: readonly SweepRun[]): string {
  const others = ["seed", ...answer.results.map(({ id }) => id), "meets_limits", "marks", "hash"];
  const varied = answer.factors.map(({ name }) => (others.includes(name) ? `vary/${name}` : name));
  const rows = sweepRows(answer, runs).map(({ values, seed, results, meetsLimits, marks, hash }) =>
    [...values, seed, ...results, meetsLimits, marks.map(markText).join("; "), hash].map((cell) =>
      typeof cell === "boolean" ? String(cell) : (cell ?? undefined),
    ),
  );
  return csvTable([...varied, ...others], rows);
}
