/**
 * The accuracy chart's strongest simple baseline: one learner with the agents' network and initial weights, and all of the
 * training rows. It is trained beside the run and takes no part in it.
 *
 * It takes the candidate with the lowest validation loss after `TUNING_EXAMPLES`, and halves its learning rate whenever the
 * number of examples has doubled from `DECAY_FROM` on. As with the agents' trials, the discarded candidates' examples do not count.
 * Where the agents may choose the optimiser and the width, it has Adam and the widest network that they try.
 *
 * Invariant: its score is a function of the task, the widest network and the number of examples alone, whatever was asked before.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { initialModelOf } from "#mabeam/agents/core/index.ts";
import {
  type LearningTask,
  MODEL_NAME,
  networkOf,
  SEARCHED_UNITS_MAX,
  shapeFor,
} from "#mabeam/platform/index.ts";
import {
  type BatchCursor,
  type Dataset,
  evaluate,
  flopsOfForward,
  type PackedModel,
  type StepOptions,
  startBatches,
  trainSteps,
} from "#ml/learning/index.ts";

const RATES = { sgd: [0.01, 0.03, 0.1], adam: [0.06, 0.2, 0.6] };
const SETTINGS = { momentum: 0.9, batchSize: 16 };
const TUNING_EXAMPLES = 1_920;
const DECAY_FROM = 8_000;
/** It stops here, with a rate so small that its score has come to rest. */
const EXAMPLES_MAX = 200_000;
/** It is validated whenever it has seen this share more, and at least `STRIDE_MIN` examples. */
const STRIDE_SHARE = 0.05;
const STRIDE_MIN = 192;
/** For one reading, so that catching up on a wide table does not block the worker. */
const FLOPS_PER_READING = 4e9;

type Candidate = Pick<StepOptions, "learningRate" | "optimiser" | "hiddenUnits">;

function candidatesOf(hiddenUnits: number | undefined): readonly Candidate[] {
  if (hiddenUnits === undefined) return RATES.sgd.map((learningRate) => ({ learningRate }));
  // SGD is left out: it can lead after the short tuning, and then ends about a point lower on the digits.
  return RATES.adam.map((learningRate) => ({ learningRate, optimiser: "adam", hiddenUnits }));
}

interface Learner {
  /** Absent before the tuning. */
  readonly chosen?: Candidate;
  readonly model: PackedModel;
  readonly cursor: BatchCursor;
  readonly loss: number;
  /** Ascending by examples. */
  readonly curve: readonly { readonly examples: number; readonly score: number }[];
}

function examplesOf({ curve }: Learner): number {
  return curve.at(-1)?.examples ?? 0;
}

function nextStop(examples: number): number {
  const { batchSize } = SETTINGS;
  return examples + Math.max(STRIDE_MIN, batchSize * Math.floor((STRIDE_SHARE * examples) / batchSize));
}

/** Generated drawings help with the pad, but cost half a point on the validation rows, and would weaken the baseline. */
function rowsOf({ train, originalTrain = train }: LearningTask): Dataset {
  return originalTrain;
}

function trainedUpTo(start: Learner, task: LearningTask, examplesMax: number): Learner {
  const [train, heldOut] = [rowsOf(task), task.heldOut];
  let learner = start;
  for (let seen = examplesOf(start); nextStop(seen) <= examplesMax; seen = nextStop(seen)) {
    let learningRate = learner.chosen?.learningRate ?? 0;
    for (let from = DECAY_FROM; from <= seen; from *= 2) learningRate /= 2;
    const steps = (nextStop(seen) - seen) / SETTINGS.batchSize;
    const options = { ...SETTINGS, ...learner.chosen, learningRate, steps, cursor: learner.cursor };
    const { model, cursor } = trainSteps(
      learner.model,
      train,
      options,
      createPrng("reference learner", seen),
    );
    const { accuracy: score, loss } = evaluate(model, heldOut);
    learner = {
      ...learner,
      model,
      cursor,
      loss,
      curve: [...learner.curve, { examples: nextStop(seen), score }],
    };
  }
  return learner;
}

function untrained(task: LearningTask): Learner {
  const [train, heldOut] = [rowsOf(task), task.heldOut];
  const model = initialModelOf({ shape: shapeFor(train), modelName: MODEL_NAME });
  const { accuracy: score, loss } = evaluate(model, heldOut);
  const cursor = startBatches(train.rows, createPrng("reference learner"));
  return { model, cursor, loss, curve: [{ examples: 0, score }] };
}

/** Views are created anew at every rewind, and the task outlives them. */
const learners = new WeakMap<LearningTask, Map<number | undefined, Learner>>();

/** Its validation score after each number of examples; null where it has not got that far yet. */
export function referenceScores(
  task: LearningTask,
  examples: readonly number[],
  parameters: Parameters = {},
): readonly (number | null)[] {
  const network = networkOf(parameters);
  const width = network && Math.max(network.hiddenUnits, SEARCHED_UNITS_MAX);
  const byWidth = learners.get(task) ?? new Map<number | undefined, Learner>();
  const wanted = Math.min(EXAMPLES_MAX, Math.max(0, ...examples));
  let learner = byWidth.get(width) ?? untrained(task);
  if (learner.chosen === undefined && wanted >= STRIDE_MIN) {
    const start = learner;
    const tuned = candidatesOf(width).map((chosen) =>
      trainedUpTo({ ...start, chosen }, task, TUNING_EXAMPLES),
    );
    learner = tuned.reduce((best, one) => (one.loss < best.loss ? one : best));
  }
  // A training step costs about three forward passes.
  const affordable = examplesOf(learner) + FLOPS_PER_READING / (3 * flopsOfForward(learner.model.shape, 1));
  learner = trainedUpTo(learner, task, Math.min(wanted, Math.max(affordable, nextStop(examplesOf(learner)))));
  learners.set(task, byWidth.set(width, learner));
  const { curve } = learner;
  const dueAt = nextStop(examplesOf(learner));
  return examples.map((count) =>
    Math.min(count, EXAMPLES_MAX) >= dueAt
      ? null
      : (curve.findLast((point) => point.examples <= count)?.score ?? null),
  );
}
