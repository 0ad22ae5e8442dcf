// The ballots beside the tried values: their count in words, and their room.

import { expect, test } from "vitest";
import { describeBallots, fitSeats } from "./findings-picture.tsx";

test("a ballot that came after the verdict is not counted, and the text says how many those are", () => {
  const voters = ["counted", "counted", "late"].map((stage, at) => ({
    agent: `a${at}`,
    stage,
    decision: "accept",
  }));
  const shown = { for: 2, against: 0, voters, decidedUs: 1 };
  expect(describeBallots(shown)).toEqual(["2 for, 0 against", "Decided before 1 more was counted."]);
  expect(describeBallots({ ...shown, decidedUs: null })[1]).toBe("Waiting for 1 more.");
  expect(describeBallots({ ...shown, voters: voters.slice(0, 2) })[1]).toBe("");
});

test.each([[[1]], [[6, 4]], [[10, 10, 10]], [[100]]])("teams of %j fit a low panel", (counts) => {
  const { seat, columns, height } = fitSeats(counts, 232, 120);
  expect(seat * columns).toBeLessThanOrEqual(232);
  expect(height).toBeLessThanOrEqual(120);
});
