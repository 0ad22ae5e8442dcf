import { expect, test } from "vitest";
import { createSequenceScale } from "./message-scale.ts";

test("a long pause is shortened, and equal flights keep equal widths", () => {
  const { pauses, shareAt } = createSequenceScale(
    [
      { fromUs: 1_900, toUs: 2_000 },
      { fromUs: 1_000, toUs: 1_100 },
    ],
    30,
  );
  expect(pauses).toEqual([{ fromUs: 1_100, toUs: 1_900 }]);
  expect([1_000, 1_100, 1_900, 2_000].map((us) => Math.round(230 * shareAt(us)))).toEqual([0, 100, 130, 230]);
});

test("a single instant has a position", () => {
  expect(createSequenceScale([{ fromUs: 5, toUs: 5 }], 30).shareAt(5)).toBe(0);
});
