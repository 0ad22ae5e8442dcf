/** Boosting with its histograms summed in WebAssembly, beside the plain code. */

import { afterEach, expect, it } from "vitest";
import { mixedFrame, NO_ROWS, rowsFrom } from "#testing/testkit/boosting/frames.ts";
import { accumulateIn, DEFAULT_HYPERPARAMETERS, fitBoosting } from "../boosting/index.ts";
import { instantiate } from "./index.ts";
import { simdAccumulator } from "./simd-accumulator.ts";

const SETTINGS = { ...DEFAULT_HYPERPARAMETERS, rounds: 2, depth: 5 };

afterEach(() => accumulateIn());

it.each([
  { rows: 5_000, classes: 0, copies: 1 },
  { rows: 600, classes: 2, copies: 10 },
  { rows: 300, classes: 4, copies: 4 },
])("gives the same model for $rows rows and $classes classes", async ({ rows, classes, copies }) => {
  const columns = Array.from({ length: copies }, (_, seed) => mixedFrame(seed, rows, classes).columns).flat();
  const frame = { ...mixedFrame(copies - 1, rows, classes), columns };
  const train = () => fitBoosting(frame, rowsFrom(0, rows), NO_ROWS, SETTINGS);
  accumulateIn();
  const plain = train();
  const exports = (await instantiate())?.instance.exports;
  let added = 0;
  accumulateIn((binned) => {
    const simd = simdAccumulator(() => exports, binned);
    const add = (count: number): void => {
      added += count;
      simd?.add(count);
    };
    return simd && { ...simd, add };
  });
  expect(train()).toEqual(plain);
  expect(added).toBeGreaterThan(rows);
});

it("falls back on the plain code when there is no memory for an instance", () => {
  const train = () => fitBoosting(mixedFrame(1, 300, 0), rowsFrom(0, 300), NO_ROWS, SETTINGS);
  const plain = train();
  const outOfMemory = (): never => {
    throw new RangeError("out of memory");
  };
  accumulateIn((binned) => simdAccumulator(outOfMemory, binned));
  expect(train()).toEqual(plain);
});
