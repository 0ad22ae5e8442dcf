/** Strict equality tells an integer from a float at any depth, and `==` only in the keys of a map. */

import { expect, it } from "vitest";
import { listOf } from "./lists.ts";
import { mapOf } from "./maps.ts";
import { float } from "./numbers.ts";
import { equal, same } from "./order.ts";

it.each([
  ["alone", (number) => number, true],
  ["in a tuple", (number) => ["a", number], true],
  ["in a nested list", (number) => listOf([listOf([0, number])]), true],
  ["as a map's value", (number) => mapOf([["a", number]]), true],
  ["as a map's key", (number) => mapOf([[number, "a"]]), false],
])("compares integers and floats %s", (_where, wrap, isEqual) => {
  const compared = (a, b) => ({ same: same(wrap(a), wrap(b)), equal: equal(wrap(a), wrap(b)) });
  for (const number of [0, 1, -7]) {
    expect(compared(number, float(number))).toEqual({ same: false, equal: isEqual });
    expect(compared(float(number), number)).toEqual({ same: false, equal: isEqual });
    expect(compared(number, number)).toEqual({ same: true, equal: true });
    expect(compared(float(number), float(number))).toEqual({ same: true, equal: true });
    expect(compared(float(number), number + 1)).toEqual({ same: false, equal: false });
  }
});
