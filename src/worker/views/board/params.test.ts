// The range that a link names.

import { expect, test } from "vitest";
import { rangeAround, spanOf } from "./params.ts";

test.each([
  [undefined, 100, [40, 100]],
  [undefined, 50, [40, 100]],
  [undefined, 20, [0, 20]],
  [1, 100, [90, 100]],
  ["all", 20, [0, 100]],
  ["20-21", 100, [20, 30]],
  ["200-300", 100, [40, 100]],
  ["soon", 100, [40, 100]],
])("the range %s at %i s of 100 s is %j", (range, nowS, span) =>
  expect(spanOf({ range }, nowS, 100)).toEqual(span),
);

test("a zoom stays inside the run, from 10 s to all of it", () => {
  expect([rangeAround(1, 2, 40), rangeAround(39, 20, 40), rangeAround(20, 80, 40)]).toEqual([
    "0-10",
    "20-40",
    "all",
  ]);
});
