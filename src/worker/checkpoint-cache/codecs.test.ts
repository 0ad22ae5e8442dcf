import { expect, test } from "vitest";
import { createMarkSet, createPrng, keepIdentity } from "#beam/base/index.ts";
import { Pid, Rows } from "#beam/kernel/index.ts";
import { decodeGraph, encodeGraph, TooDeepError } from "./graph-codec.ts";
import { bestBase, packWords, unpackWords, wordsOf } from "./vector-codec.ts";

const copyOf = (value, keep = []) => decodeGraph(encodeGraph(value, keep));

test("plain data comes back equal, with its keys in order", () => {
  const value = {
    z: [0, -0, -1, 2 ** 29 - 1, 2 ** 29, 2 ** 53, 0.1, Number.NaN, Number.NEGATIVE_INFINITY],
    a: ["", "é😀", "\ud800", "\ufeff", undefined, null, true, false],
    typed: [Float64Array.of(1, 2, 3).subarray(1), Uint8Array.of(1, 2, 3), new Float32Array(0)],
    collections: [new Map([[{ key: 1 }, new Set([3, 1])]])],
    hostile: JSON.parse('{"__proto__": {"a": 1}, "constructor": 2}'),
  };
  const copy = copyOf(value);
  expect(copy).toEqual(value);
  expect(JSON.stringify(copy)).toBe(JSON.stringify(value));
  expect(Object.getPrototypeOf(copy.hostile)).toBe(Object.prototype);
});

test("identity within a graph is preserved, also in cycles and as keys", () => {
  const entry = { index: 1 };
  const pid = new Pid(0, 1, 1);
  const rows = new Rows();
  rows.set(pid, entry);
  const cycle = [];
  cycle.push(cycle);
  const copy = copyOf({ log: [entry, { index: 1 }], seen: new Map([[entry, 1]]), rows, cycle });
  expect(copy.log[0]).not.toBe(entry);
  expect(copy.log[1]).not.toBe(copy.log[0]);
  expect(copy.seen.has(copy.log[0])).toBe(true);
  expect(copy.rows.get(pid)).toBe(copy.log[0]);
  expect(copy.cycle[0]).toBe(copy.cycle);
});

test("a graph names the objects of its base, and identity holds between the two", () => {
  const log = Array.from({ length: 1_000 }, (_, index) => ({ command: { index } }));
  const base = encodeGraph({ log }, []);
  const later = encodeGraph({ log, checked: [log[7].command], fresh: { index: 7 } }, [], { base });
  expect(later.bytes.length).toBeLessThan(100);
  const copies = [];
  decodeGraph(base, copies);
  const copy = decodeGraph(later, copies);
  expect(copy).toEqual({ log, checked: [{ index: 7 }], fresh: { index: 7 } });
  expect(copy.checked[0]).toBe(copy.log[7].command);
});

test("an array that has grown since the base is copied again", () => {
  const items = [{ first: 1 }];
  const base = encodeGraph({ items, length: 1 }, []);
  items.push({ first: 2 });
  const copies = [];
  decodeGraph(base, copies);
  expect(decodeGraph(encodeGraph({ items, length: 2 }, [], { base }), copies)).toEqual({ items, length: 2 });
});

test("what cannot be copied stays itself, and marks pass to copies", () => {
  const [given, marked, marks] = [{}, { index: 1 }, createMarkSet("marks of a test")];
  marks.add(marked);
  const kept = [
    new Pid(0, 1, 1),
    Symbol("s"),
    () => 1,
    { run() {} },
    new Error("e"),
    keepIdentity("constant of a test", {}),
    given,
    1n,
  ];
  const copy = copyOf({ kept, records: [marked, { index: 1 }] }, [given]);
  for (const [i, one] of kept.entries()) expect(copy.kept[i]).toBe(one);
  expect(copy.records.map((one) => marks.has(one))).toEqual([true, false]);
});

test("a term that is too deep to be read again is refused", () => {
  let list = [];
  for (let i = 0; i < 100_000; i++) list = [i, list];
  expect(() => encodeGraph(list, [])).toThrow(TooDeepError);
});

test("delta coding keeps every bit, and shrinks a vector that resembles another", () => {
  const chance = createPrng(1, 0, "vectors", 0);
  const noise = () => Int32Array.from({ length: 1_001 }, (_, i) => chance.nextBelow(2 ** 31) << (i % 32));
  const [words, other] = [noise(), noise()];
  words.set([0, -1, 2 ** 31 - 1, -(2 ** 31)]);
  for (const base of [undefined, other, words.map((word, i) => word + (i % 2 ? 1 : -1) * 2 ** (i % 32))])
    expect(unpackWords(packWords(words, base), words.length, base)).toEqual(words);

  const weights = Float32Array.from({ length: 1_001 }, (_, i) => 1 + i / 7);
  const [before, after] = [wordsOf(weights), wordsOf(weights.map((weight) => weight * 1.001))];
  expect(bestBase(after, [other, before])).toBe(1);
  expect(packWords(after, before).length).toBeLessThan(0.6 * after.byteLength);
});
