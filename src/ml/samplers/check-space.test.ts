// Invalid search spaces are rejected with the parameter's name and the reason.

import { expect, test } from "vitest";
import { createPrng } from "#beam/base/index.ts";
import { SAMPLERS } from "./samplers.ts";
import { type Parameter, pointAt, type Space } from "./space.ts";

const X: Parameter = { name: "x", type: "float", low: 0, high: 1 };
const KIND: Parameter = { name: "kind", type: "choice", choices: ["a", "b"] };

test.each<[string, Space]>([
  ["needs low > 0 on a log scale, got 0 to 1", [{ ...X, log: true }]],
  ["needs low > 0 on a log scale, got -2 to 1", [{ ...X, type: "int", low: -2, log: true }]],
  ["needs low <= high", [{ ...X, low: 2 }]],
  ["needs a finite range, got 0 to Infinity", [{ ...X, high: Number.POSITIVE_INFINITY }]],
  ["needs a finite range, got NaN to 1", [{ ...X, low: Number.NaN }]],
  ["needs integer bounds", [{ ...X, type: "int", low: 0.5 }]],
  ["has no choices", [{ name: "x", type: "choice", choices: [] }]],
  ["is defined twice", [X, X]],
  ['depends on "kind", which is not defined before it', [{ ...X, when: { kind: ["a"] } }, KIND]],
  ['depends on "kind" but lists no value', [KIND, { ...X, when: { kind: [] } }]],
  ['depends on "kind" being "c"', [KIND, { ...X, when: { kind: ["c"] } }]],
])("x %s", (problem, space) => {
  const message = `invalid search space: parameter "x" ${problem}`;
  expect(() => pointAt(space, [0.5, 0.5])).toThrow(message);
  for (const sampler of SAMPLERS)
    expect(() => sampler.suggest(space, [], createPrng("test"))).toThrow(message);
});

test("a range of one value is valid", () => {
  expect(pointAt([{ ...X, low: 1, log: true }], [0.3])).toEqual({ x: 1 });
});
