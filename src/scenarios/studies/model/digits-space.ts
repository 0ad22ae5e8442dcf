/**
 * The search space of the digit classifier, and how a point in it configures the trainer.
 *
 * A study may tune only some parameters. The others then have the learning agents' values, so that the result suits those agents.
 */

import { mistake } from "#beam/base/index.ts";
import type { ModelShape, StepOptions } from "#ml/learning/index.ts";
import { DIGITS_SHAPE } from "#ml/learning/index.ts";
import type { Point, Space } from "#ml/samplers/index.ts";

const DEFAULT_MOMENTUM = 0.9;
const DEFAULT_BATCH_SIZE = 16;

const DIGITS_SPACE: Space = [
  { name: "learning_rate", type: "float", low: 0.001, high: 1, log: true },
  { name: "momentum", type: "float", low: 0, high: 0.99 },
  { name: "batch_size", type: "int", low: 8, high: 256, log: true },
  { name: "hidden_units", type: "int", low: 4, high: 64, log: true },
];

/** The search space restricted to the named parameters; the whole space if none are named. */
export function spaceOf(parameters: readonly string[] | undefined): Space {
  const known = DIGITS_SPACE.map(({ name }) => name);
  const unknown = parameters?.find((name) => !known.includes(name));
  if (unknown !== undefined)
    mistake(`invalid search space: no parameter "${unknown}"; known: ${known.join(", ")}`);
  return parameters === undefined
    ? DIGITS_SPACE
    : DIGITS_SPACE.filter(({ name }) => parameters.includes(name));
}

export function shapeAt(point: Point): ModelShape {
  return { ...DIGITS_SHAPE, hidden: Number(point["hidden_units"] ?? DIGITS_SHAPE.hidden) };
}

export function optionsAt(point: Point): StepOptions {
  return {
    learningRate: Number(point["learning_rate"]),
    momentum: Number(point["momentum"] ?? DEFAULT_MOMENTUM),
    batchSize: Number(point["batch_size"] ?? DEFAULT_BATCH_SIZE),
  };
}
