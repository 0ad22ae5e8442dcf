/** Combines the measurements of several seeds into the figures that a lesson states. Runs no simulation. */

import { medianInterval } from "../../../analysis/experiments/median.ts";
import type { FigureValue, Measured } from "../../../analysis/experiments/order.ts";
import { ensure } from "../../../engine/base/index.ts";
import { type Interval, meanInterval } from "../../../engine/numeric/index.ts";
import type { Figure, Lesson } from "./lesson.ts";

/** The scenarios that a lesson runs, for measuring or for display. */
export function scenariosOf({ run, misconceptions, variations }: Lesson): readonly string[] {
  const runs = [run, ...misconceptions.map((one) => one.counterExample), ...variations.map((one) => one.run)];
  return [...new Set(runs.map(({ scenario }) => scenario))];
}

/** A figure as the lesson states it. */
export interface Stated {
  readonly value: FigureValue;
  /** The confidence interval, if the figure is aggregated over seeds. */
  readonly interval: Interval | null;
}

/** Computes the figures from the measurements of each seed. The lesson's own seed comes first. */
export function stateFigures(
  lesson: Lesson,
  measured: readonly Measured[],
): Readonly<Record<string, Stated>> {
  const own = ensure(measured[0], "at least one seed has been measured");
  const stated: Record<string, Stated> = {};
  for (const [id, figure] of Object.entries(lesson.figures)) {
    const value = ensure(own[id], `lesson ${lesson.id} does not measure its figure "${id}"`);
    const interval = isOverSeeds(figure)
      ? intervalOf(
          figure,
          measured.map((one) => Number(one[id])),
        )
      : null;
    stated[id] = { value: interval?.estimate ?? value, interval };
  }
  return stated;
}

/** Whether a figure is stated over many seeds. */
export function isOverSeeds({ mean, median }: Figure): boolean {
  return mean !== undefined || median !== undefined;
}

function intervalOf({ median }: Figure, values: readonly number[]): Interval {
  if (median === undefined) return meanInterval(values);
  const { count, median: estimate, low, high } = medianInterval(values);
  return { count, estimate, low: low ?? Number.NEGATIVE_INFINITY, high: high ?? Number.POSITIVE_INFINITY };
}
