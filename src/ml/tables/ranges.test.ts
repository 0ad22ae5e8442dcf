import { expect, it } from "vitest";
import { durationRescalingOf, rescalingOf } from "./ranges.ts";

it.each([
  [0, 30, true, "0.08 0.2", 8],
  [0, 30, true, "0.08 0.2 0.9", 8],
  [1, 290, true, "1.6 2.5", 160],
  [0, 100, true, "0.5 1.2 35", undefined],
  [0, 1.2, true, "0.5 0.8", undefined],
  [0, 0.3, false, "8% 20%", 0.08],
  [0.01, 2.9, false, "160% 250%", 1.6],
  [0, 30, false, "8% 20%", undefined],
])(
  "after training on %d to %d (percent: %s), the first of %s becomes %s",
  (low, high, isPercent, cells, value) => {
    const sample = cells.split(" ");
    const rescaling = rescalingOf({ column: "a", low, high, isPercent }, sample, "point");
    expect(rescaling?.convert(sample[0] as string)).toBe(value);
  },
);

it.each([
  [176, 3_320, "42:40 05:03", "00:42:40"],
  [176, 3_320, "00:42 00:05", undefined],
  [176, 3_320, "42:40:00 05:03:00", undefined],
  [176 * 60, 3_320 * 60, "00:42:40 00:05:03", "42:40"],
  [176 * 60, 3_320 * 60, "00:45:00 00:15:00", undefined],
  [176 * 60, 3_320 * 60, "42:40 05:03", undefined],
])("after training on %d to %d seconds, the first of %s becomes %s", (low, high, cells, text) => {
  const sample = cells.split(" ");
  const range = { column: "a", low: low / 86_400, high: high / 86_400, isPercent: false };
  expect(durationRescalingOf(range, sample)?.convert(sample[0] as string)).toBe(text);
});
