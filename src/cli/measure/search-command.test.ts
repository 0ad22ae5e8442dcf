import { describe, expect, test } from "vitest";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { planSearch } from "#analysis/experiments/search-plan.ts";
import { searchText } from "./search-command.ts";

const size = { kind: "variable", name: "size", current: 1, min: 1, max: 2, grid: [1, 2], suggested: [] };
const inputs = [{ atUs: 3e6, action: { kind: "set_config", path: "app.traffic", value: 4 } }];
const run = { scenario: "s", parameters: {}, defects: [], inputs, untilUs: 9e6 };
const plan = planSearch(
  { variables: [size], surge: null, hasTuningSwitch: true },
  { ...run, seed: 1, comparisonSeeds: 1, hasPlan: true },
).value;
const LINE = 'at 3 s: configure "app.traffic" = 4';

function runOf(stage, policy, seed) {
  const score = { bad: 0, good: 9, total: 9, errorBudget: 1, levels: [], plan: [LINE] };
  const outcome = { reachedUs: 9e6, results: [], score, violation: null, lost: [], missedInputs: [] };
  return { stage, policy, values: [1], seed, order: { ...run, seed }, outcome, error: null };
}

const textOf = (runs) =>
  searchText(plan, answerSearch(plan, { runs, ranges: null, stage: "confirmation", didAgentsHarm: false }));

describe("the text of a stopped search", () => {
  test("counts the runs of each stage as the CSV lists them, and adds no quotes to the plan", () => {
    const confirming = [runOf("confirmation", "fixed", 2), runOf("confirmation", "ranges", 2)];
    const text = textOf([runOf("search", "fixed", 1), ...confirming]);
    expect(text).toContain("Stopped after 1 search run and 2 confirmation runs;");
    expect(text).toContain(`under the run’s plan (${LINE}).`);
  });

  test("says once that there is no result", () => {
    expect(textOf([]).trim()).toBe("Stopped before the first result.");
  });
});
