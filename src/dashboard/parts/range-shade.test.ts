import { expect, test } from "vitest";
import { describeRange } from "./range-shade.tsx";

test.each([
  [{ start: 10, min: 8, max: 11 }, "The agents’ range: 8 to 11"],
  [{ start: "lru", choices: ["lru", "lfu"] }, "The agents’ range: lru, lfu"],
  [{ start: 5 }, "The agents leave it at 5"],
])("the range %j is written out", (range, text) => {
  expect(describeRange({ name: "workers", ...range })).toBe(text);
});
