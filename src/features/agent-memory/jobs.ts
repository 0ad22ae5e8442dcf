/** What memory saves: the first seconds of a run with memory, without it, and without it but with as few trials. */

import type { JobRunner } from "../../analysis/experiments/feature-job.ts";
import { Run, type RunOptions } from "../../analysis/run/run.ts";
import { mistake } from "../../engine/base/index.ts";
import type { Parameters } from "../../engine/world/scenario.ts";
import { summarizeMemory } from "./readings.ts";

export interface SavingJob {
  readonly seed: number;
  /** All of them, with their defaults. */
  readonly parameters: Parameters;
  readonly untilUs: number;
}

export interface Arm {
  readonly trials: number;
  /** The agents' mean on the validation rows at the end; R² for regression. */
  readonly accuracy: number;
}

export interface Saving {
  readonly withMemory: Arm;
  readonly withoutMemory: Arm;
  /** Without memory, and no further trial once as many have run as with memory. Null if memory saved none. */
  readonly stoppedEarly: (Arm & { readonly stoppedUs: number }) | null;
}

const STEP_US = 100_000;
const STOP_TRIALS = {
  kind: "set_config",
  target: "world",
  path: "agents.trial_every_tasks",
  value: 0,
} as const;

function armAt(run: Run, untilUs: number): Arm {
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  return {
    trials: summarizeMemory(run.world.nodes).trialsRun,
    accuracy: run.scoreboard.accuracy()?.mean ?? 0,
  };
}

function measureSaving(options: RunOptions, untilUs: number): Saving {
  const open = (changes: Parameters): Run =>
    new Run({ ...options, parameters: { ...options.parameters, ...changes }, isLean: true, checks: false });
  const withMemory = armAt(open({ useMemory: true }), untilUs);
  const run = open({ useMemory: false });
  let fork: ReturnType<Run["capture"]> | undefined;
  for (let atUs = STEP_US; atUs < untilUs && fork === undefined; atUs += STEP_US)
    if (armAt(run, atUs).trials >= withMemory.trials) fork = run.capture();
  const withoutMemory = armAt(run, untilUs);
  if (fork === undefined || withoutMemory.trials <= withMemory.trials)
    return { withMemory, withoutMemory, stoppedEarly: null };
  // Up to the fork, the third run equals the second.
  run.restore(fork);
  const stoppedUs = run.world.nowUs;
  run.world.take(STOP_TRIALS);
  return { withMemory, withoutMemory, stoppedEarly: { ...armAt(run, untilUs), stoppedUs } };
}

export const JOB_RUNNER: JobRunner<SavingJob, Saving> = {
  run: ({ seed, parameters, untilUs }, { scenario = mistake("the order names no scenario"), resources }) =>
    measureSaving({ scenario, seed, parameters, resources }, untilUs),
};
