/** The data dialog's training, for a pool worker: the run of `mabeam train`, with its result and its model file. */

import type { JobHost, JobRunner } from "#analysis/experiments/job-runner.ts";
import { runOptionsOf } from "#analysis/experiments/open-order.ts";
import type { RunOrder } from "#analysis/experiments/order.ts";
import { Run } from "#analysis/run/run.ts";
import { err, mistake, ok, type Result } from "#beam/base/index.ts";
import { modelFileText } from "./model-file/model-file.ts";
import { modelFileOf, type TrainingResult, trainingResult } from "./model-file/of-run.ts";
import type { BoostingReading, Phase } from "./readings.ts";
import { progressText, runToEnd } from "./run-to-end.ts";

export interface Trained {
  readonly result: TrainingResult;
  /** The text of model.json. */
  readonly json: string;
}

/** The part of the progress bar that each phase fills. How long each takes depends on the table. */
const SPANS: Readonly<Record<Phase, readonly [from: number, to: number]>> = {
  tune: [0, 0.3],
  fit: [0.3, 0.65],
  test: [0.65, 0.65],
  refit: [0.65, 0.95],
  done: [0.95, 0.95],
};

function shareOf({ phase, progress: { done, total } }: BoostingReading): number {
  const [from, to] = SPANS[phase];
  return from + (to - from) * Math.min(1, done / Math.max(1, total));
}

function train(order: RunOrder, { scenario, resources, report }: JobHost): Result<Trained> {
  const options = runOptionsOf(scenario ?? mistake("the order names a scenario"), order, resources);
  if (!options.ok) return options;
  const run = new Run({ ...options.value, isLean: true });
  const problem = runToEnd(run, (reading) =>
    report?.(shareOf(reading), reading.phase === "done" ? "writing the report" : progressText(reading)),
  );
  if (problem !== undefined) return err(problem);
  const { nodes } = run.world;
  const file = modelFileOf(nodes);
  if (!file.ok) return file;
  const result = trainingResult(nodes) ?? mistake("a finished training has been tested");
  return ok({ result, json: modelFileText(file.value) });
}

export const JOB_RUNNER: JobRunner<RunOrder, Result<Trained>> = { run: train };
