import { expect, it } from "vitest";
import { roundTo2Digits } from "./trials.ts";

it.each([
  [0.002, 3, 0.006],
  [0.006, 3, 0.018],
  [0.018, 1 / 3, 0.006],
  [0.054, 1.8, 0.097],
])("a candidate of %d times %d is %d, with two digits", (value, factor, candidate) => {
  expect(roundTo2Digits(value * factor)).toBe(candidate);
});
