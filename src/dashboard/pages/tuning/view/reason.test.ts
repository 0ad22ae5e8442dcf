// The reason for a decision comes from its record, and names no rule that the record does not bear out.

import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { describeReason } from "./reason.ts";
import { createTuningView } from "./tuning-view.ts";

const VOTE = { for: 7, against: 3 };
const HELPED = "It helped to meet an objective that the service was missing.";

/** Each row is a size with its excess over the error budgets and its loss. The agents went from 2 to 16. */
const factOf = (rows, followsLoad, trial = { finding: { kind: "slo" } }) => ({
  agreed: { size: 2 },
  trial: { changes: [{ variable: "size", baseValue: 2, value: 16 }], ...trial },
  study: {
    memory: { misses: { followsLoad } },
    observations: [[2, 9, 500], ...rows].map(([size, excess, mean]) => ({
      values: { size },
      excess,
      loss: { mean },
    })),
  },
});

test.each([
  ["Only this value ended its trial within all error budgets and constraints.", [0, 105], [8, 0.2, 74], true],
  ["Of the values tried, it came closest to the objectives.", [0.1, 105], [8, 0.2, 74], true],
  ["Of the values that met the objectives, it measured best.", [0, 105], [8, 0, 120], false],
  [HELPED, [0, 105], [8, 0, 74], false],
  [HELPED, [0, 105], [32, 0, 120], true],
  [HELPED, [0.3, 105], [8, 0.2, 74], true],
])("a repair: %s", (text, own, other, followsLoad) => {
  expect(describeReason(factOf([[16, ...own], other], followsLoad), VOTE)).toBe(text);
});

test("any other decision has the reason of its trial or of its vote", () => {
  const tell = (trial, vote = VOTE) => describeReason(factOf([], false, trial), vote);
  const side = {
    ballot: { decision: "accept" },
    reason: "headroom rises from 2× to 3×",
    counts: { accept: 4, reject: 0, abstain: 0 },
  };
  expect(tell({ finding: { kind: "recalled" } })).toMatch(/had worked, without a trial/);
  expect(tell({ patienceUs: 1 })).toMatch(/the last value that did well/);
  expect(tell({})).toBe("It beat the old value in its trial (7 for, 3 against).");
  expect(tell({}, { byInterest: { decidedBy: "protocol", sides: [side] } })).toBe(
    "Headroom rises from 2× to 3× (4 for).",
  );
});

test("on a day on which 8 measured faster, the rising load is why the agents chose 16", () => {
  const run = openRun("tuning-day", 40_001, { checks: false });
  run.advance(10_000_000, Number.POSITIVE_INFINITY);
  const { search, reason } = createTuningView().render(run, { playing: false }, {}).data.evidence;
  const meanOf = (size) => search.points.find(({ place, isEarlier }) => place[0] === size && !isEarlier).mean;
  expect(meanOf(8)).toBeLessThan(meanOf(16));
  expect(reason).toBe("8 met the objectives too, but under a rising load the agents take the bigger step.");
});
