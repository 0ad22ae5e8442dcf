/** A run of the platform with features and a plan, advanced to a given time. */

import { Run, type RunOptions } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import type { PlatformFeature } from "#mabeam/platform/index.ts";
import { optionsFor } from "./open-run.ts";

interface Extras {
  readonly plan?: string;
  readonly defects?: readonly string[];
  /** A feature of the test's own, which comes after the others. */
  readonly own?: Partial<PlatformFeature>;
}

export function platformAfter(
  seconds: number,
  parameters: Parameters,
  { plan = "", defects = [], own }: Extras = {},
): Run {
  const options = optionsFor("platform", 1, parameters);
  const feature = { id: "own", title: "Own", summary: "", order: 100, ...own };
  const extended = own && options.scenario.withFeatures?.([...(options.scenario.features ?? []), feature]);
  if (extended?.ok === false) throw new Error(extended.error);
  const scenario = extended?.value ?? options.scenario;
  const { run } = playFeatures(parameters, plan, 1, { scenario, defects });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return run;
}

// A short run of the platform with features, for tests of how they combine.

/** Three nodes that serve a model after about two seconds, and train little. */
export const SMALL_SERVICE: Parameters = {
  nodes: 3,
  agentsPerNode: 1,
  taskEveryMs: 1_000,
  trialEveryTasks: 0,
  warmUpTasks: 1,
};

export interface Played {
  readonly run: Run;
  /** Advances the run, and returns what `--summary` prints. */
  summaryAt(seconds: number): unknown;
  timesOf(event: string): readonly number[];
}

export function playFeatures(
  parameters: Parameters,
  plan: string,
  seed = 1,
  more: Partial<RunOptions> = {},
): Played {
  const options = optionsFor("platform", seed, parameters);
  const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions), ...more });
  const events: { readonly name: string; readonly atUs: number }[] = [];
  run.onDomainEvent = (event) => events.push(event);
  return {
    run,
    summaryAt(seconds) {
      run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
      return options.scenario.summarize?.(run.world.nodes, run.world);
    },
    timesOf: (event) => events.filter(({ name }) => name === event).map(({ atUs }) => atUs / 1_000_000),
  };
}
