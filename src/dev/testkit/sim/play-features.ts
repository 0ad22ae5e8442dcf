/** A short run of the platform with features, for tests of how they combine. */

import { Run, type RunOptions } from "../../../analysis/run/run.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import type { Parameters } from "../../../engine/world/scenario.ts";
import { optionsFor } from "./open-run.ts";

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
