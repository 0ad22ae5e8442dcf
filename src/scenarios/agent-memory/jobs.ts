/** One arm of the comparison of what memory saves: the first seconds of a run, with its trials limited or not. */

import type { JobRunner } from "#analysis/experiments/job-runner.ts";
import { Run } from "#analysis/run/run.ts";
import { mistake } from "#beam/base/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { summarizeMemory } from "./readings.ts";

export interface ArmJob {
  readonly seed: number;
  /** All of them, with their defaults. */
  readonly parameters: Parameters;
  readonly untilUs: number;
  /** No further trial starts once this many have run. */
  readonly trialsMax?: number;
}

export interface Arm {
  readonly trials: number;
  /** The agents' mean on the validation rows at the end; R² for regression. */
  readonly accuracy: number;
}

const STEP_US = 100_000;
const STOP_TRIALS = {
  kind: "set_config",
  target: "world",
  path: "agents.trial_every_tasks",
  value: 0,
} as const;

export const JOB_RUNNER: JobRunner<ArmJob, Arm> = {
  run(
    { seed, parameters, untilUs, trialsMax },
    { scenario = mistake("the order names no scenario"), resources },
  ) {
    const run = new Run({ scenario, seed, parameters, resources, isLean: true, checks: false });
    const trialsAt = (atUs: number): number => {
      run.advance(atUs, Number.POSITIVE_INFINITY);
      return summarizeMemory(run.world.nodes).trialsRun;
    };
    if (trialsMax !== undefined) {
      let atUs = STEP_US;
      while (atUs < untilUs && trialsAt(atUs) < trialsMax) atUs += STEP_US;
      run.world.take(STOP_TRIALS);
    }
    return { trials: trialsAt(untilUs), accuracy: run.scoreboard.accuracy()?.mean ?? 0 };
  },
};
