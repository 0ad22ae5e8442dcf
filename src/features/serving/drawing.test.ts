// Digits as people draw them with a mouse, against the model that the scenario serves.

import { expect, test } from "vitest";
import { openRun, optionsFor } from "../../dev/testkit/sim/open-run.ts";
import { pixelsOf } from "../../platform/drawing.ts";
import { applyLayers } from "../../platform/mabeam/learning/index.ts";
import { largestOf } from "./model/measurement.ts";

/** Strokes are separated by "|", points by spaces. */
const DRAWINGS = [
  [0, "50,10 30,20 22,50 30,80 50,90 70,80 78,50 70,20 50,10"],
  [0, "55,12 25,18 10,50 25,85 55,90 82,75 90,45 75,15 45,10"],
  [1, "50,10 50,90"],
  [1, "56,10 46,90"],
  [1, "35,30 55,10 55,90"],
  [2, "25,28 35,13 55,10 70,22 68,42 45,68 24,88 80,88"],
  [2, "22,20 50,10 68,25 58,55 35,82 20,85 25,72 50,82 80,88"],
  [3, "27,17 50,10 70,20 66,38 45,48 68,56 74,74 55,90 26,84"],
  [3, "25,12 72,12 45,44 70,54 72,76 50,90 25,82"],
  [4, "55,10 20,62 82,62|62,30 62,92"],
  [4, "30,10 24,52 76,52|68,10 66,92"],
  [4, "62,92 62,10 18,64 84,64"],
  [5, "72,10 32,10 28,45 52,40 72,54 72,76 50,90 26,83"],
  [5, "30,12 30,46 60,46 72,64 60,86 28,88|30,12 76,10"],
  [6, "64,10 42,22 28,52 30,80 50,90 70,80 70,58 50,50 30,62"],
  [6, "55,8 32,45 27,75 45,92 70,84 74,64 55,56 32,72"],
  [7, "22,12 78,12 42,90"],
  [7, "22,12 76,12 46,90|34,52 80,52"],
  [8, "50,48 30,32 34,14 52,10 68,18 66,34 50,48 28,66 32,86 52,90 72,82 70,62 50,48"],
  [8, "50,10 32,18 32,38 50,46 68,38 68,18 50,10|50,46 28,56 28,80 50,90 72,80 72,56 50,46"],
  [9, "70,22 52,10 30,18 28,38 48,48 70,36 70,22 72,62 60,86 32,88"],
  [9, "70,18 48,10 28,22 30,42 52,46 70,30 70,18 66,92"],
] as const;

const STYLES = [
  (x, y) => [x, y],
  (x, y) => [5 + 0.3 * x, 60 + 0.3 * y],
  (x, y) => [x + 0.15 * (50 - y), y],
  (x, y) => [0.65 * x + 2 * Math.sin(y), y + 2 * Math.cos(x)],
];

function strokesOf(text: string, style) {
  return text
    .split("|")
    .map((stroke) => stroke.split(" ").map((point) => style(...point.split(",").map(Number))));
}

test("size and position do not matter, and a dot or nothing is still an image", () => {
  const [, text] = DRAWINGS[5];
  expect(pixelsOf(strokesOf(text, (x, y) => [x / 4 + 64, y / 4]))).toEqual(
    pixelsOf(strokesOf(text, STYLES[0])),
  );
  for (const strokes of [[], [[[3, 3]]], strokesOf("0,5 90,5", STYLES[0])])
    expect(pixelsOf(strokes).filter((pixel) => pixel >= 0 && pixel <= 16)).toHaveLength(64);
});

test("the served model recognises at least four in five ordinary drawings", () => {
  const run = openRun("serving", 42, {
    parameters: optionsFor("serving", 42, {}).parameters,
    checks: false,
    isLean: true,
  });
  run.advance(15_000_000, Number.POSITIVE_INFINITY);
  const { layers } = run.world.scenario.trainedModel(run.world.nodes, run.world).value;
  const misread = DRAWINGS.flatMap(([digit, text]) =>
    STYLES.flatMap((style) => {
      const read = largestOf(
        applyLayers(
          layers,
          pixelsOf(strokesOf(text, style)).map((pixel) => pixel / 16),
        ),
      );
      return read === digit ? [] : `${text}: ${digit} as ${read}`;
    }),
  );
  expect(misread.length, misread.join("\n")).toBeLessThanOrEqual((DRAWINGS.length * STYLES.length) / 5);
});
