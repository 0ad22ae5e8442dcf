// A period that meets its latency objective is not harmed by the single seconds that miss it by chance.

import { expect, test } from "vitest";
import { isHarmed } from "./harm.ts";

/** The harmed seconds, given how many of each second's 200 answers were late. A p95 objective allows 10. */
function listHarmed(...lateCounts: number[]): number[] {
  const seconds = lateCounts.map((late, at) => ({
    ...{ atS: at + 1, sent: 200, succeeded: 200, failed: 0 },
    ...{ late, p95Ms: late > 10 ? 160 : 140 },
  }));
  return seconds.filter((one) => isHarmed({ seconds, objectiveMs: 150 }, one)).map(({ atS }) => atS);
}

test("a slight miss counts only if its period misses the objective too, and a large one always", () => {
  expect(listHarmed(4, 5, 15, 6, 2, 11)).toEqual([]);
  expect(listHarmed(9, 15, 15)).toEqual([2, 3]);
  expect(listHarmed(0, 0, 0, 0, 0, 40)).toEqual([6]);
});
