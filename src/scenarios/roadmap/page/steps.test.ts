// @module-tag slow
// What each step claims: its sentences on several seeds, that its own flags make its difference, and its diff.

import { describe, expect, test } from "vitest";
import { DEBT_PROGRAMS } from "#dashboard/tools/playground/roadmap-code.ts";
import { LAST_STAGE } from "#mabeam/platform/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { CRITERIA, type FaultStep, formatValue, type MetricId, type Story } from "../index.ts";
import { readFacts } from "../story/record.ts";
import { STEPS } from "../story/steps.ts";
import { RECORDED } from "./ui/recorded.ts";
import { diffLines } from "./ui/roadmap-page.tsx";
import { describeStep, formatMetric, judgeStep, SCORECARD } from "./ui/wording.ts";

const host = { resources: optionsFor("platform", 1).resources };
const FAULT_STEPS = Object.keys(STEPS) as FaultStep[];

/** The page's verdict on one run. With `isOn`, the step's own flags are switched against the stage. */
function isGood(step: FaultStep, seed: number, stage: number, isOn?: boolean): boolean | undefined {
  const flags = isOn === undefined ? {} : Object.fromEntries(STEPS[step].flags.map((id) => [id, isOn]));
  const facts = readFacts(step, seed, { stage, flags }, host);
  return judgeStep({ steps: { [step]: [{ facts }] } } as unknown as Story, step)[0]?.isGood;
}

describe.each(FAULT_STEPS)("the step %s", { timeout: 120_000 }, (step) => {
  const { phase } = STEPS[step];

  test.each(testSeeds([2, 3]))("fails before its phase and passes after it on seed %i", (seed) => {
    expect([isGood(step, seed, phase - 1), isGood(step, seed, phase)]).toEqual([false, true]);
  });

  test("is cured by its own flags alone, and by no others", () => {
    expect([0, phase - 1].map((stage) => isGood(step, 1, stage, true))).toEqual([true, true]);
    expect([phase, LAST_STAGE].map((stage) => isGood(step, 1, stage, false))).toEqual([false, false]);
  });
});

test("the recorded runs give these verdicts and this scorecard", () => {
  expect(
    FAULT_STEPS.map((step) => judgeStep(RECORDED, step).map(({ text }) => text.replaceAll("\u00a0", " "))),
  ).toEqual([
    ["Backend ignored: a name has 2 owners", "Backend used: a name has 1 owner"],
    ["Nobody notices the hang", "The hang is noticed in 1.1 s"],
    ["All agents stop: 4 tasks in 3 s", "No agent stops: 16 tasks in 3 s"],
    ["2 of 6 agents stay dead", "All 6 agents run again in 3.2 s"],
  ]);
  expect(SCORECARD.map((id) => RECORDED.metrics[id].cells.findIndex(({ met }) => met))).toEqual([
    1, 2, 3, 3, 4, 0,
  ]);
  expect(describeStep(RECORDED, "scorecard")).toBe("After the last phase, all 6 targets are met.");
});

test("a figure reads the same on the scorecard and in the table of all criteria", () => {
  const criteria = CRITERIA.filter(({ id }) => id in RECORDED.metrics);
  expect(criteria).toHaveLength(5);
  for (const { id, unit } of criteria)
    for (const { value } of RECORDED.metrics[id as MetricId].cells)
      expect(Number.parseFloat(formatMetric(id as MetricId, value))).toBe(
        Number.parseFloat(formatValue(value, unit)),
      );
});

test("a missed target changes the scorecard's sentence, and is not rounded up to the target", () => {
  const missed = { ...RECORDED.metrics.supervision_coverage, cells: [{ value: 99.7, met: false }] };
  const story = { ...RECORDED, metrics: { ...RECORDED.metrics, supervision_coverage: missed } };
  expect(describeStep(story, "scorecard")).toBe("After the last phase, 5 of 6 targets are met.");
  expect(formatMetric("supervision_coverage", 99.7)).toBe("99.7%");
});

test.each(Object.entries(DEBT_PROGRAMS))(
  "the diff of %s has every changed line, in five at most",
  (_, pair) => {
    const [before = [], after = []] = [pair.before, pair.after].map(({ text }) =>
      text.split("\n").map((line) => line.trim()),
    );
    const lines = diffLines(pair.before.text, pair.after.text, 5);
    const shown = (wanted: string) =>
      lines.flatMap(({ change, text }) => (change === wanted ? text.trim() : []));
    expect(shown("removed")).toEqual(before.filter((line) => !after.includes(line)));
    expect(shown("added")).toEqual(after.filter((line) => !before.includes(line)));
    expect(lines.length).toBeLessThanOrEqual(5);
  },
);
