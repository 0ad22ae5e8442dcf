import { expect, it, vi } from "vitest";
import { memoizeByName, memoizeByObject } from "./memoize.ts";

it("computes once for each object, also where the result is null", () => {
  const compute = vi.fn((list: readonly number[]) => list[0] ?? null);
  const [empty, full] = [[], [7]];
  expect([empty, full, empty, full].map(memoizeByObject(compute))).toEqual([null, 7, null, 7]);
  expect(compute).toHaveBeenCalledTimes(2);
});

it("keeps a bounded number of names", () => {
  const boxOf = memoizeByName((name) => ({ name }));
  const first = boxOf("a");
  expect(boxOf("a")).toBe(first);
  for (let i = 0; i < 2_000; i++) boxOf(String(i));
  expect(boxOf("a")).not.toBe(first);
  expect(boxOf("a")).toEqual(first);
});
