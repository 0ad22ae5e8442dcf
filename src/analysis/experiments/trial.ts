/**
 * One trial: runs given inputs up to a time and measures the result. It runs in slices to report progress; slicing never changes
 * the result.
 */

import { ok, type Result } from "../../engine/base/index.ts";
import type { Resources, Scenario } from "../../engine/world/scenario.ts";
import { readResults } from "../run/results.ts";
import { retainRun } from "../run/retained-runs.ts";
import { Run } from "../run/run.ts";
import { MetricReader } from "./metrics.ts";
import { runOptionsOf } from "./open-order.ts";
import { foundOf, type TrialOrder, type TrialOutcome } from "./order.ts";

export interface Trial {
  /** How much of the virtual time has been run, 0 to 1. */
  readonly share: number;
  readonly events: number;
  /** Runs the next slice; false when there is nothing left to run. */
  advance(): boolean;
  /** The measurements. Call it only after the trial has finished. */
  outcome(): TrialOutcome;
}

/** Limits of one slice. Events are limited as well as virtual time, because a storm has very many at one instant. */
const SLICE_US = 100_000;
const SLICE_EVENTS = 20_000;

export function openTrial(scenario: Scenario, order: TrialOrder, resources: Resources): Result<Trial> {
  const options = runOptionsOf(scenario, order, resources);
  if (!options.ok) return options;
  const { untilUs, inputs, seed } = order;
  const run = retainRun(new Run({ ...options.value, inputs, isLean: true }));
  const reader = new MetricReader(run);
  const { world } = run;
  return ok({
    get share() {
      return untilUs === 0 || run.stopped ? 1 : world.nowUs / untilUs;
    },
    get events() {
      return world.events;
    },
    advance() {
      run.advance(Math.min(untilUs, world.nowUs + SLICE_US), SLICE_EVENTS);
      reader.look();
      return world.nowUs < untilUs && !run.stopped;
    },
    outcome: () => ({
      kind: "trial",
      seed,
      reachedUs: world.nowUs,
      events: world.events,
      hash: world.hash(),
      figures: reader.figures(),
      results: readResults(world),
      violation: foundOf(run.checks.firstViolation),
    }),
  });
}
