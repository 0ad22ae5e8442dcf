// The marks of the trials, on a made-up service that loses requests below 8 workers and needs too much memory above 12.

import { describe, expect, test } from "vitest";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { listGrid } from "#analysis/experiments/search-grid.ts";
import { planSearch } from "#analysis/experiments/search-plan.ts";
import { listLegend, plottedTrials } from "./plot-data.ts";

const domain = { current: 3, min: 2, max: 40, isWhole: true, isLog: true };
const workers = { kind: "variable", name: "workers", ...domain, grid: listGrid(domain), suggested: [] };
const run = { scenario: "s", parameters: {}, defects: [], inputs: [], untilUs: 9e6 };
const plan = planSearch(
  { variables: [workers], surge: null, hasTuningSwitch: true },
  { ...run, seed: 1, comparisonSeeds: 1, hasPlan: true },
).value;

function runOf(value, seed = 1) {
  const bad = value < 8 ? 900 : 0;
  const results = [{ id: "constraint/memory", title: "Memory", unit: "", value, limit: { atMost: 12 } }];
  const score = { bad, good: 1_000 - bad, total: 1_000, errorBudget: 50, levels: [], plan: [] };
  const outcome = { reachedUs: 9e6, events: 1, results, score, violation: null, lost: [], missedInputs: [] };
  const stage = seed === 1 ? "search" : "confirmation";
  return { stage, policy: "fixed", values: [value], seed, order: { ...run, seed }, outcome, error: null };
}

const answerOf = (runs, ranges = null) =>
  answerSearch(plan, { runs, ranges, stage: ranges ? "done" : "search", didAgentsHarm: false });
const marksOf = (answer) =>
  Object.fromEntries(plottedTrials(answer, 0).map(({ run, mark }) => [run.values[0], mark]));

describe("the marks", () => {
  test("tell a broken constraint from lost requests, and a good value outside the range from one within", () => {
    const runs = [...[3, 10, 12, 13].map((value) => runOf(value)), runOf(10, 2), runOf(10, 3)];
    const answer = answerOf(runs, [{ name: "workers", start: 10, min: 9, max: 11 }]);
    expect(marksOf(answer)).toEqual({ 3: "worse", 10: "good", 12: "spare", 13: "broken" });
    expect(listLegend(answer)).toContainEqual(["broken", "breaks “Memory” (at most 12)"]);
  });

  test("do not show the best of a stopped search as good if it breaks a constraint", () => {
    const answer = answerOf([runOf(14), runOf(26)]);
    expect(answer.advice.ranges[0].start).toBe(14);
    expect(listLegend(answer).map(([mark]) => mark)).toEqual(["broken"]);
  });

  test("leave no good value out before there are ranges", () => {
    expect(marksOf(answerOf([runOf(10), runOf(12)]))).toEqual({ 10: "good", 12: "good" });
  });
});
