// The reason for a decision comes from its record, and names no rule that the record does not bear out.

import { expect, test } from "vitest";
import { describeReason, describeReasonWithoutTrial } from "./reason.ts";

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
  expect(tell({})).toBe("It beat the old value in its trial (7 for, 3 against).");
  expect(tell({}, { byInterest: { decidedBy: "protocol", sides: [side] } })).toBe(
    "Headroom rises from 2× to 3× (4 for).",
  );
});

test("under a rising load, the bigger step is the reason, although a smaller one measured faster", () => {
  expect(
    describeReason(
      factOf(
        [
          [16, 0, 105],
          [8, 0, 74],
        ],
        true,
      ),
      VOTE,
    ),
  ).toBe("8 met the objectives too, but under a rising load the agents take the bigger step.");
});

const RANGE = { sign: 1, bound: 16, proposal: "range" };

test.each([
  [
    { cause: "controller", proposal: "range", moves: [{ cause: "backlog" }] },
    "The agents had approved a range up to 16, so the controller needed no trial and no vote.",
  ],
  [
    { cause: "controller", moves: [{ cause: "released" }] },
    "The controller gave up its value, so the agreed one holds again.",
  ],
  [
    { cause: "adopted", atS: 15.2 },
    "The controller had held this value for 5\u00a0s, so the agents agreed on it without a trial (7 for, 3 against).",
  ],
  [
    { cause: "undo" },
    "The guard undid the change to 4 at once, because a backlog was growing. A value that was in force before needs no vote.",
  ],
  [{ cause: "agents" }, undefined],
])("a step without a trial: %j", (step, text) => {
  const vote = { ...VOTE, undoneBy: "backlog" };
  expect(describeReasonWithoutTrial(step, { atS: 10, value: 4 }, [RANGE], vote)).toBe(text);
});
