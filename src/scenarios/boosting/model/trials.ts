/** A trial: one agent fits a model with some hyperparameters on a bounded sample, and scores it on validation rows. */

import {
  addLosses,
  fitBoosting,
  type LossSums,
  meanLoss,
  prepareTraining,
  ShardWorkspace,
  type Training,
} from "#ml/boosting/index.ts";
import type { Frame, FrameTask } from "#ml/learning/index.ts";
import { type BoostingParameters, hyperparametersOf, type Tuned } from "./parameters.ts";
import { Recent } from "./recent.ts";
import { rowsBetween } from "./task.ts";
import { NO_ROWS, sampleOf } from "./training-data.ts";

/** Rows × columns × trees of a round. It keeps a trial on any table to the time of a fit on a small one. */
const CELLS_MAX = 1_000_000;
const ROWS_MIN = 200;
const FOLDS = 5;
const TRIALS_KEPT = 64;

interface Setup {
  readonly task: FrameTask;
  readonly parameters: BoostingParameters;
}

interface Measured {
  readonly rounds: number;
  readonly training: Training;
  /** Of the validation rows. */
  readonly folds: readonly LossSums[];
}

interface Sample {
  readonly frame: Frame;
  readonly train: Uint32Array;
  readonly validation: Uint32Array;
}

/** Every agent would compute the same model, and one processor simulates them all. */
const caches = new WeakMap<FrameTask, { samples: Recent<Sample>; trials: Recent<Measured> }>();

export function trialRowsOf({ task: { frame, train }, parameters }: Setup): number {
  const classes = frame.target.kind === "classification" ? frame.target.classes.length : 1;
  const cells = Math.max(1, frame.columns.length) * (classes > 2 ? classes : 1);
  return Math.min(train.length, parameters.tuningRows, Math.max(ROWS_MIN, Math.floor(CELLS_MAX / cells)));
}

export function runTrial(setup: Setup, values: Tuned): { readonly loss: number; readonly rounds: number } {
  const { training, folds, rounds } = measured(setup, values);
  return { loss: meanLoss(training, addLosses(folds)), rounds };
}

/** The loss by which an agent votes. Each leaves out another fifth of the rows, so a gain that a few rows make finds no majority. */
export function votingLoss(setup: Setup, values: Tuned, agentIndex: number): number {
  const { training, folds } = measured(setup, values);
  const own = addLosses(folds.filter((_, fold) => fold !== agentIndex % FOLDS));
  return meanLoss(training, own.rows > 0 ? own : addLosses(folds));
}

function measured(setup: Setup, values: Tuned): Measured {
  const cache = caches.get(setup.task) ?? { samples: new Recent(1), trials: new Recent(TRIALS_KEPT) };
  caches.set(setup.task, cache);
  const rows = trialRowsOf(setup);
  const hyperparameters = hyperparametersOf(setup.parameters, values);
  return cache.trials.get(`${rows}/${Object.entries(hyperparameters)}`, () => {
    const { frame, train, validation } = cache.samples.get(String(rows), () => sampleFor(setup.task, rows));
    const { trees, base } = fitBoosting(frame, train, validation, hyperparameters);
    const training = prepareTraining(frame, train, hyperparameters);
    const folds = Array.from({ length: FOLDS }, (_, fold) => {
      const scored = validation.filter((_row, at) => at % FOLDS === fold);
      return new ShardWorkspace(training, NO_ROWS, scored).validationLoss(trees);
    });
    return { rounds: trees.length / base.length, training, folds };
  });
}

/** A frame of its own, which holds no test row and is small enough to bin at once. */
function sampleFor({ frame, train, validation }: FrameTask, count: number): Sample {
  const learned = sampleOf(train, count);
  const rows = [...learned, ...sampleOf(validation, count)];
  const columns = frame.columns.map((column) => ({
    ...column,
    values: Float32Array.from(rows, (row) => column.values[row] as number),
  }));
  const y = Float64Array.from(rows, (row) => frame.y[row] as number);
  return {
    frame: { ...frame, rows: rows.length, columns, y },
    train: rowsBetween(0, learned.length),
    validation: rowsBetween(learned.length, rows.length),
  };
}
