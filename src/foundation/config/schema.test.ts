import { expect, test } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import { merge, settingsOf } from "./overrides.ts";
import { type ConfigSchema, checkUpdate, defaultsOf } from "./schema.ts";

const schema: ConfigSchema = [
  { path: "pool.min", title: "", type: "integer", initial: 2, min: 1, max: 20, atMost: "pool.max" },
  { path: "pool.max", title: "", type: "integer", initial: 10, min: 1, max: 20 },
  { path: "debug", title: "", type: "boolean", initial: false },
  { path: "policy", title: "", type: "choice", initial: "lifo", choices: ["lifo", "fifo"] },
  { path: "share", title: "", type: "number", initial: 1, min: 0, max: 1, isReadOnly: true },
];

test.each<[Term, Term, number | undefined]>([
  ["pool.min", 10, undefined],
  ["debug", true, undefined],
  ["policy", "fifo", undefined],
  ["../pool", 1, 1000],
  ["__proto__", 1, 1000],
  [7, 1, 1000],
  ["constructor", 1, 1001],
  ["pool.min", 1.5, 1002],
  ["pool.min", Number.NaN, 1002],
  ["debug", 1, 1002],
  ["policy", "random", 1002],
  ["pool.min", 11, 1003],
  ["pool.max", 1, 1003],
  ["pool.max", 21, 1004],
  ["policy", { nested: 1 }, 1005],
  ["share", 0.5, 1006],
])("%j = %j gives the code %s", (path, value, code) => {
  expect(checkUpdate(schema, defaultsOf(schema), path, value)?.code).toBe(code);
});

test("concurrent writes merge to the same valid settings in either order", () => {
  const a = { "pool.min": { value: 8, stampUs: 5, node: 0 }, debug: { value: true, stampUs: 5, node: 0 } };
  const b = { "pool.max": { value: 4, stampUs: 5, node: 1 }, debug: { value: false, stampUs: 5, node: 1 } };
  expect(merge(a, b)).toEqual(merge(b, a));
  expect(settingsOf(schema, merge(a, b))).toMatchObject({ "pool.min": 4, "pool.max": 4, debug: false });
});
