import { expect, test } from "vitest";
import { formatValue } from "./format.ts";

test.each([
  [1, "wrong verdicts", "1 wrong verdict"],
  [2, "wrong verdicts", "2 wrong verdicts"],
  [1, "leaked processes", "1 leaked process"],
  [1, "differing hashes", "1 differing hash"],
  [1, "inconsistencies", "1 inconsistency"],
  [1, "steps missing from the trace", "1 step missing from the trace"],
  [1, "ms to alert", "1 ms to alert"],
  [1, "s", "1 s"],
  [89.552, "%", "89.6%"],
  [99.96, "%", "99.96%"],
  [1, "% of faults", "1% of faults"],
])("%d with the unit %s", (value, unit, text) => {
  expect(formatValue(value, unit)).toBe(text);
});
