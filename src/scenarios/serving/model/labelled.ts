/**
 * Examples that the user has labelled. The registry replicates them, and after each task an agent trains one more batch,
 * a quarter of which they fill. Alone in a batch they would make the model forget its other rows.
 *
 * A regression takes labels only from a plan. The page's samples are validation rows, so labelling one trains on it.
 *
 * Invariant: the control trains on the same batch, and the batch counts towards the agent's budget of examples.
 */

import { createPrng, err, ok, type Result } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { quoted } from "#beam/world/faults/tokens.ts";
import { getDataset, optionsOf } from "#mabeam/agents/core/index.ts";
import {
  type AgentState,
  computeNow,
  type LearningTask,
  MODEL_SOURCES,
  taskOf,
} from "#mabeam/platform/index.ts";
import {
  type Dataset,
  drawRows,
  evaluate,
  flopsOfStep,
  MAGNITUDE_MAX,
  type PackedModel,
  takeRows,
  trainOnRows,
} from "#ml/learning/index.ts";
import { parseRequest, requestBody } from "./protocol.ts";
import { networkInputs } from "./served-rows.ts";

export type Labelled = {
  readonly features: Float32Array;
  /** As the user gave it. */
  readonly label: string;
  /** The index of the class, or the standardised value. */
  readonly target: number;
};

const EXAMPLES_KEPT = 20;
const BATCH_SIZE = 32;
const LABELLED_PER_BATCH = 8;
const CLASSES_LISTED = 10;

/** None for a regression. */
export function classesOf({ heldOut: { target, classCount } }: LearningTask): readonly string[] {
  if (target === undefined) return Array.from({ length: classCount }, (_, digit) => String(digit));
  return target.kind === "classification" ? target.classes : [];
}

export function whyNoLabels(where: Pick<Context, "code">): string | undefined {
  const [source] = MODEL_SOURCES.valuesIn(where);
  return source && `the served models come from ${source.id}, which does not train on labelled examples`;
}

export function parseLabelled(ctx: Context, request: string, label: string): Result<Labelled> {
  const task = taskOf(ctx);
  const problem = whyNoLabels(ctx);
  if (problem !== undefined) return err(problem);
  const parsed = parseRequest(requestBody(request, ""), task);
  if (!parsed.ok) return parsed;
  const [features, ...others] = parsed.value.rows.map((row) => networkInputs(task, row));
  if (features === undefined || others.length > 0) return err("a label belongs to exactly one row");
  const target = targetOf(task, label);
  return target.ok ? ok({ features, label, target: target.value }) : target;
}

function targetOf(task: LearningTask, label: string): Result<number> {
  const { target } = task.heldOut;
  if (target?.kind === "regression") {
    const isNumber = label.trim() !== "" && Math.abs(Number(label)) <= MAGNITUDE_MAX;
    return isNumber
      ? ok((Number(label) - target.mean) / target.deviation)
      : err(`${quoted(target.name)} needs a number as its label; got ${quoted(label)}`);
  }
  const classes = classesOf(task);
  const listed = `${classes.slice(0, CLASSES_LISTED).join(", ")}${classes.length > CLASSES_LISTED ? " and more" : ""}`;
  return classes.includes(label)
    ? ok(classes.indexOf(label))
    : err(`the model has no class ${quoted(label)}; it has ${listed}`);
}

export function isSameInput(a: Float32Array, b: Float32Array): boolean {
  return a.every((value, i) => value === b[i]);
}

/** A second label for the same input replaces the first. */
export function withExample(examples: readonly Labelled[], added: Labelled): readonly Labelled[] {
  const others = examples.filter(({ features }) => !isSameInput(features, added.features));
  return [...others, added].slice(-EXAMPLES_KEPT);
}

/** The examples, followed by the rows of `rest`. */
function datasetOf(examples: readonly Labelled[], rest: Dataset): Dataset {
  const targets = examples.map(({ target }) => target);
  return {
    ...rest,
    rows: examples.length + rest.rows,
    features: Float32Array.from([...examples.flatMap(({ features }) => [...features]), ...rest.features]),
    labels: Uint8Array.from([...(rest.targets ? targets.map(() => 0) : targets), ...rest.labels]),
    ...(rest.targets && { targets: Float32Array.from([...targets, ...rest.targets]) }),
  };
}

export function totalLossOn(examples: readonly Labelled[], model: PackedModel, like: Dataset): number {
  return examples.length * evaluate(model, datasetOf(examples, takeRows(like, []))).loss;
}

export function trainOnLabelled(ctx: Context, before: AgentState, examples: readonly Labelled[]): AgentState {
  const { spec, learnt } = before;
  const options = optionsOf(before);
  const flops =
    flopsOfStep(learnt.model.shape, BATCH_SIZE, options?.optimiser) +
    flopsOfStep(learnt.control.model.shape, BATCH_SIZE, spec.initial.optimiser);
  const agent = options && computeNow(ctx, before, flops);
  if (options === undefined || agent === undefined) return before;
  // The newest example has half of the places, because the user is waiting for its effect.
  const chosen = Array.from({ length: LABELLED_PER_BATCH }, (_, i) =>
    examples.at(i % 2 === 0 ? -1 : ((learnt.tasks * LABELLED_PER_BATCH + i - 1) / 2) % examples.length),
  ) as Labelled[];
  const source = createPrng("labelled", ctx.draw("labelled"));
  const { rows } = drawRows(learnt.cursor, BATCH_SIZE - LABELLED_PER_BATCH, source);
  const batch = datasetOf(chosen, takeRows(getDataset(ctx, spec.config.dataset), rows));
  const all = Uint32Array.from({ length: BATCH_SIZE }, (_, row) => row);
  const trained = (track: typeof learnt.control, settings: typeof options) => ({
    model: trainOnRows(track.model, batch, all, { ...settings, batchSize: BATCH_SIZE }).model,
    examples: track.examples + BATCH_SIZE,
  });
  const control = { ...learnt.control, ...trained(learnt.control, spec.initial) };
  return { ...agent, learnt: { ...agent.learnt, ...trained(learnt, options), control } };
}
