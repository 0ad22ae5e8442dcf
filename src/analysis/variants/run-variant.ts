/** Advances a variant: to its end at once, or in the slices of a worker. */

import { type Result, SECOND_US } from "#beam/base/index.ts";
import { readClientFigures } from "#mabeam/platform/index.ts";
import { HOLD_AT_US } from "../experiments/sweep.ts";
import type { Run } from "../run/run.ts";
import { type Observation, openVariant, type RunSource, UNOBSERVED } from "./open-variant.ts";
import type { Variant } from "./variation.ts";

/** Returns a function like `Run.advance`, which also applies the variant's hand-written rule on time. */
export function driveVariant(run: Run, { hasRule }: Variant): (goalUs: number, maxEvents: number) => number {
  const { world } = run;
  const rule = hasRule && readClientFigures(world.nodes)?.handWrittenRule;
  if (!rule) return (goalUs, maxEvents) => run.advance(goalUs, maxEvents);
  const applyRule = rule.start(world);
  let dueUs = HOLD_AT_US;
  return (goalUs, maxEvents) => {
    let count = 0;
    while (world.nowUs < goalUs && count < maxEvents && !run.stopped) {
      if (world.nowUs === dueUs) {
        run.finishInstant();
        applyRule();
        dueUs += rule.everyUs;
      }
      count += run.advance(Math.min(goalUs, dueUs), maxEvents - count);
    }
    return count;
  };
}

export interface RunVariantOptions extends Observation {
  /** Called at each whole second. */
  readonly onSecond?: (run: Run) => void;
}

/** Runs to `untilUs`, also past a broken invariant. */
export function runVariant(
  source: RunSource,
  variant: Variant,
  untilUs: number,
  { onSecond, ...how }: RunVariantOptions = {},
): Result<Run> {
  const opened = openVariant(source, variant, { ...UNOBSERVED, ...how });
  if (!opened.ok) return opened;
  const run = opened.value;
  run.goOn();
  const advance = driveVariant(run, variant);
  for (let atUs = SECOND_US; onSecond !== undefined && atUs <= untilUs; atUs += SECOND_US) {
    advance(atUs, Number.POSITIVE_INFINITY);
    onSecond(run);
  }
  advance(untilUs, Number.POSITIVE_INFINITY);
  return opened;
}
