import { expect, test } from "vitest";
import { memoryDocument, parseMemory } from "./memory-file.ts";
import { embed, nearest } from "./model/vector-store.ts";

const from = { learningRate: 0.01, momentum: 0.5, batchSize: 32 };
const ENTRY = { from, to: { ...from, learningRate: 0.02 }, loss: 2, gain: 0.1, margin: 0.02 };
const fileOf = (entries, more = {}) => JSON.stringify({ ...memoryDocument(entries), ...more }, null, 2);

test("a file reads the same with a byte order mark and CRLF, and is refused in UTF-16", () => {
  const text = fileOf([ENTRY]);
  const clean = parseMemory(Buffer.from(text));
  expect(clean.value).toEqual([{ ...ENTRY, id: "imported/001", vector: embed(ENTRY) }]);
  expect(parseMemory(Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`))).toEqual(clean);
  expect(parseMemory(Buffer.from(text, "utf16le")).error).toContain("Save the file as UTF-8");
});

test.each([
  ["the file is empty", " "],
  ["not valid JSON", fileOf([ENTRY]).slice(0, -9)],
  ["not an exported agent memory", "null"],
  ['"version" must be 1; got 2', fileOf([], { version: 2 })],
  ['"entries" must be a list; got an object', fileOf({})],
  ['entry 2: "from.learningRate" must be a number from 0.00001 to 1; got nothing', fileOf([ENTRY, null])],
  [
    'entry 1: "to.momentum" must be a number from 0 to 0.99; got 1',
    fileOf([{ ...ENTRY, to: { ...from, momentum: 1 } }]),
  ],
  ['entry 1: "loss" must be a number of at least 0; got "2"', fileOf([{ ...ENTRY, loss: "2" }])],
  ["at most 500 entries; the file has 501", fileOf(Array(501).fill(ENTRY))],
  ["the limit for a memory is 2 MB", " ".repeat(2_000_001)],
])("a bad file is refused: %s", (error, text) => {
  expect(parseMemory(Buffer.from(text)).error).toContain(error);
});

test("the search returns the nearest three, ties by id", () => {
  const entries = Object.entries({ e: 5, d: -1, c: 0, b: 1, a: 1 }).map(([id, x]) => ({ id, vector: [x] }));
  expect(nearest(entries, [0]).map(({ entry }) => entry.id)).toEqual(["c", "a", "b"]);
});
