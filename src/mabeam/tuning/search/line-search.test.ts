import { expect, test } from "vitest";
import { bracketOf, firstSteps, STEP } from "./line-search.ts";

const LINE = [{ spec: { name: "x", type: "integer", min: 1, max: 1_000 }, slope: 1 }];

test.each([
  [900, [1_000, 650]],
  [990, [740]],
  [2, [250, 1]],
])("the first steps from %i are %j", (x, expected) => {
  expect(firstSteps(bracketOf(LINE, { x }, []), STEP).map((point) => point.x)).toEqual(expected);
});
