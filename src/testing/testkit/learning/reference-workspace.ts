/** Checks that a workspace is bit-identical to the plain reference, for any network shape and batch size, and when training diverges. */

import { createPrng } from "#beam/base/index.ts";
import { adamStepOf } from "#ml/learning/adam.ts";
import {
  type Dataset,
  initModel,
  type ModelShape,
  type Optimiser,
  type Workspace,
} from "#ml/learning/index.ts";
import { PlainWorkspace } from "#ml/learning/plain-workspace.ts";

/** A small training, drawn from a seed. */
export interface Problem {
  readonly shape: ModelShape;
  readonly rows: number;
  readonly batchSize: number;
  readonly steps: number;
  readonly learningRate: number;
  readonly weightDecay: number;
  readonly optimiser?: Optimiser;
  readonly seed: number;
}

/** The bits of all the workspace's outputs and of its final state. All NaNs count as equal. */
export function traceOf(work: Workspace, problem: Problem): readonly string[] {
  const { shape, rows, batchSize, steps, learningRate, weightDecay, seed } = problem;
  const dataset = datasetOf(problem);
  const prng = createPrng("workspace", seed);
  const model = initModel(shape, prng);
  work.weights.set(model.weights);
  work.velocity.set(model.velocity);
  work.squares.fill(0);
  const said: (number | boolean)[] = [];
  for (let step = 0; step < steps; step++) {
    const batch = Uint32Array.from({ length: batchSize }, () => prng.nextUint32() % rows);
    said.push(work.sumGradient(dataset, batch));
    said.push(
      problem.optimiser === "adam"
        ? work.applyAdam(adamStepOf({ ...problem, momentum: 0.9 }, step + 1))
        : work.applyGradient(0.9, learningRate / batchSize, learningRate * weightDecay),
    );
  }
  for (let row = 0; row < rows; row++) said.push(work.lossOf(dataset, row), work.predicted);
  return [...said, ...work.weights, ...work.velocity, ...work.squares].map((value) =>
    Object.is(value, -0) ? "-0" : `${value}`,
  );
}

/** The same trace for the reference workspace. */
export function plainTraceOf(problem: Problem): readonly string[] {
  return traceOf(new PlainWorkspace(problem.shape, problem.batchSize), problem);
}

/** Inputs are zero as often as the pixels of a digit, or negative. */
function datasetOf({ shape, rows, seed }: Problem): Dataset {
  const prng = createPrng("rows", seed);
  const value = (): number =>
    Math.max(0, (prng.nextUint32() % 33) - 16) / 16 - (prng.nextUint32() % 7 === 0 ? 0.5 : 0);
  return {
    rows,
    featureCount: shape.inputs,
    classCount: shape.outputs,
    features: Float32Array.from({ length: rows * shape.inputs }, value),
    labels: Uint8Array.from({ length: rows }, () => prng.nextUint32() % shape.outputs),
  };
}
