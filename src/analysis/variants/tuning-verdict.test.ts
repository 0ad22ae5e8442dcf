import { expect, test } from "vitest";
import { isTuningUnhelpful } from "./tuning-verdict.ts";

const side = (bad: number, latency = 100, isBroken = false) => ({
  bad,
  goals: [
    { id: "latency", level: latency, limit: null, isMaximized: false, breaches: [] },
    { id: "stale", level: 0.1, limit: 0.1, isMaximized: false, breaches: isBroken ? [{ fromUs: 0 }] : [] },
  ],
});

test.each([
  ["cost requests", side(2_088, 20), side(0, 33), true],
  ["hardly saved any", side(14_828), side(16_509), true],
  ["broke a constraint", side(0, 50, true), side(900), true],
  ["changed nothing", side(0, 99), side(0), true],
  ["had nothing to be judged by", { bad: 0, goals: [] }, { bad: 0, goals: [] }, false],
  ["saved most", side(494), side(7_289), false],
  ["lowered the tuned metric", side(0, 80), side(0), false],
  ["kept a constraint", side(0), side(0, 100, true), false],
])("whether a search is offered where tuning %s", (_, tuned, untuned, isOffered) => {
  expect(isTuningUnhelpful(tuned, untuned, false)).toBe(isOffered);
});

test("a run with ranges gets the offer only if it still loses requests", () => {
  expect(isTuningUnhelpful(side(3), side(3), true)).toBe(false);
  expect(isTuningUnhelpful(side(4_000), side(4_200), true)).toBe(true);
});
