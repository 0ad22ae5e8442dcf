import { expect, test } from "vitest";
import { createSequenceScale, phaseLabels } from "./sequence-scale.ts";

test("a long pause is shortened, and equal flights keep equal widths", () => {
  const { pauses, shareAt } = createSequenceScale([
    { fromUs: 1_900, toUs: 2_000 },
    { fromUs: 1_000, toUs: 1_100 },
  ]);
  expect(pauses).toEqual([{ fromUs: 1_100, toUs: 1_900 }]);
  expect([1_000, 1_100, 1_900, 2_000].map((us) => Math.round(230 * shareAt(us)))).toEqual([0, 100, 130, 230]);
});

test("a single instant has a position", () => {
  expect(createSequenceScale([{ fromUs: 5, toUs: 5 }]).shareAt(5)).toBe(0);
});

test("phases that begin too close together share one label", () => {
  expect(phaseLabels([0, 0.01, 0.5, 0.9])).toEqual(["1–2", "", "3", "4"]);
});
