// @module-tag slow
// Digits as people draw them with a mouse, against the model that the landing page serves.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readAccuracy, taskOf } from "#mabeam/platform/index.ts";
import { pixelsOf } from "#ml/drawing.ts";
import { applyLayers, slanted } from "#ml/learning/index.ts";
import { scriptedDigits } from "#testing/testkit/scripted-digits.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { largestOf } from "./model/measurement.ts";

const DRAWINGS = scriptedDigits(100);

/** The points in turn, as x and y. */
function stroke(...values) {
  return values.flatMap((x, i) => (i % 2 === 0 ? [[x, values[i + 1]]] : []));
}

test("size, position and the pen's speed do not matter, slant hardly, and a dot or nothing is still an image", () => {
  const seven = stroke(20, 13, 77, 11, 41, 90);
  const moved = (move) => pixelsOf([seven.map(([x, y]) => move(x, y))]);
  expect(moved((x, y) => [x / 4 + 64, y / 4])).toEqual(pixelsOf([seven]));
  const upright = pixelsOf([seven]);
  const changes = moved((x, y) => [x - y / 4, y]).map((pixel, at) => Math.abs(pixel - upright[at]));
  expect(Math.max(...changes)).toBeLessThanOrEqual(4);
  expect(pixelsOf([stroke(20, 13, 48.5, 12, 77, 11, 77, 11, 41, 90)])).toEqual(pixelsOf([seven]));
  expect(pixelsOf([])).toEqual(new Array(64).fill(0));
  for (const points of [stroke(3, 3), stroke(0, 5, 90, 5), stroke(0.1, 5.3, 90, 5.3001)]) {
    const pixels = pixelsOf([points]);
    expect(pixels.filter((pixel) => pixel >= 0 && pixel <= 16)).toHaveLength(64);
    expect(Math.max(...pixels)).toBe(16);
  }
});

// In the light traffic of the first half minute, the canary test of a slightly better model can take 18 s.
test("after 30 s the landing page reads 95 of 100 drawings, and a changed handwriting still harms it", () => {
  const options = optionsFor(DEFAULT_SCENARIO.id, 42, DEFAULT_SCENARIO.preset);
  const run = new Run({ ...options, checks: false, isLean: true });
  run.advance(30_000_000, Number.POSITIVE_INFINITY);
  const { layers } = run.world.scenario.trainedModel(run.world.nodes, run.world).value;
  const read = (features) => largestOf(applyLayers(layers, features));
  const misread = DRAWINGS.flatMap(({ digit, strokes }, index) => {
    const answer = read(pixelsOf(strokes).map((pixel) => pixel / 16));
    return answer === digit ? [] : `drawing ${index}: ${digit} as ${answer}`;
  });
  expect(misread.length, misread.join("\n")).toBeLessThanOrEqual(5);
  expect(readAccuracy(run.world.nodes).accuracy.mean).toBeGreaterThan(0.96);
  const { features, labels } = slanted(taskOf(run.world.nodes[0]).heldOut);
  const right = labels.filter((label, row) => read(features.subarray(64 * row, 64 * row + 64)) === label);
  expect(right.length / labels.length).toBeLessThan(0.6);
});
