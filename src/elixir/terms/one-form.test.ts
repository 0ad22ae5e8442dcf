/** Each value has one form, so that equal states have equal digests however they were reached. */

import { expect, it } from "vitest";
import { createLanes } from "#beam/base/index.ts";
import { mixTerm } from "#beam/kernel/index.ts";
import { add, multiply, subtract } from "../runtime/operators.ts";
import { stringOf } from "./binaries.ts";
import { cons, listOf, tail } from "./lists.ts";
import { mapDelete, mapOf, mapPut, RECORD_KEYS_MAX } from "./maps.ts";
import { float } from "./numbers.ts";

function digest(term) {
  const lanes = createLanes();
  mixTerm(lanes, term);
  return [...lanes].join();
}

const numbers = (count) => Array.from({ length: count }, (_, index) => index);
const atoms = (count) => numbers(count).map((index) => `key${index}`);
const putAll = (keys) => keys.reduce((map, key) => mapPut(map, key, [key]), {});
const MIXED = [1, float(1), "a", null, "constructor", "$", stringOf("a"), [1, 2], listOf([1]), { a: 1 }];

it.each([
  ["no keys", []],
  ["a few atoms", atoms(3)],
  ["as many atoms as a record holds", atoms(RECORD_KEYS_MAX)],
  ["one more atom", atoms(RECORD_KEYS_MAX + 1)],
  ["integers", numbers(300)],
  ["keys of every kind", MIXED],
])("gives a map with %s one digest, in any order and after deletions", (_name, keys) => {
  const expected = digest(mapOf(keys.map((key) => [key, [key]])));
  expect(digest(putAll(keys))).toBe(expected);
  expect(digest(putAll(keys.toReversed()))).toBe(expected);
  for (const extra of [["other"], ["toString"], [-1, stringOf("b")], atoms(90).slice(40)]) {
    const larger = putAll([...extra, ...keys]);
    expect(digest(larger)).not.toBe(expected);
    expect(digest(extra.reduce(mapDelete, larger))).toBe(expected);
  }
});

it("gives a list one digest, whether it grew or shrank", () => {
  for (const length of numbers(40)) {
    const list = listOf(numbers(length));
    expect(digest(tail(tail(cons("a", cons("b", list)))))).toBe(digest(list));
  }
});

it("gives an integer one form, also when it has been large", () => {
  const large = add(Number.MAX_SAFE_INTEGER, 2);
  expect(subtract(large, 2)).toBe(Number.MAX_SAFE_INTEGER);
  expect(multiply(0, -1)).toBe(0);
  expect(new Set([0, float(0), float(-0)].map(digest)).size).toBe(3);
});
