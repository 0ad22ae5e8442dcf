// Tests at which step each pruner stops a trial, given five completed trials.
import { expect, test } from "vitest";
import { Pid } from "#beam/kernel/index.ts";
import { shouldPrune } from "./pruners.ts";
import { begun, reported, type StudyTrial, type TrialLog } from "./trial-log.ts";

const by = { agent: "agent_1", runner: new Pid(1, 3, 0), beganUs: 0, retryOf: null };

function complete(log: TrialLog, reports: readonly number[]): TrialLog {
  return [...log, reported(begun(log, [0.5], by), reports, "complete", 1)];
}

const others = [0.1, 0.2, 0.3, 0.4, 0.5].reduce<TrialLog>(
  (log, error) => complete(log, [error + 0.3, error + 0.1, error]),
  [],
);
const trial = (...reports: readonly number[]): StudyTrial =>
  reported(begun(others, [0.5], by), reports, "running", 1);

test("nobody is stopped by none", () => {
  expect(shouldPrune("none", others, trial(1, 1))).toBe(false);
});

test("median: the best report so far counts, and five others must be complete", () => {
  expect(shouldPrune("median", others, trial(0.59))).toBe(false);
  expect(shouldPrune("median", others, trial(0.61))).toBe(true);
  expect(shouldPrune("median", others, trial(0.35, 0.9))).toBe(false);
  expect(shouldPrune("median", others.slice(0, 4), trial(1))).toBe(false);
});

test("successive halving: only after 1, 2 and 4 steps, and only the better half goes on", () => {
  expect(shouldPrune("successive_halving", others, trial(0.65))).toBe(true);
  expect(shouldPrune("successive_halving", others, trial(0.55))).toBe(false);
  expect(shouldPrune("successive_halving", others, trial(0.4, 0.3, 0.9))).toBe(false);
  expect(shouldPrune("successive_halving", [], trial(1))).toBe(false);
});
