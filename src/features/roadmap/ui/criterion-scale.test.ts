import { expect, test } from "vitest";
import type { Target } from "../criteria/criterion.ts";
import { scaleOf } from "./criterion-scale.ts";

const cell = (number: number | null) => ({ number, value: "", met: false, details: [] });

test.each<[Target["comparison"], number, string, number | null, number, number[]]>([
  ["=", 100, "% restarted", 50, 100, [0.5, 1, 1]],
  [">=", 50, "%", -100, 25, [0, 0.625, 0.75]],
  ["=", 0, "failures", 4, 1, [0, 0.75, 1]],
  ["=", 0, "failures", 0, 0, [1, 1, 1]],
  ["<", 1, "ms", 2, 4, [0.5, 0, 0.75]],
  ["<", 2, "ms", null, 1.5, [0, 0.5, 1 - 2 / 3]],
])(
  "better is further right: target %s %d %s, from %s to %d",
  (comparison, value, unit, before, after, places) => {
    const place = scaleOf({ limit: { comparison, value }, unit, before: cell(before), after: cell(after) });
    expect([before, after, value].map(place)).toEqual(places);
  },
);
