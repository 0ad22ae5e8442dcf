// The Sweep page's form and plot, as data. e2e/pages/sweep.spec.ts uses the page.

import { expect, test } from "vitest";
import type { Factor } from "#analysis/experiments/sweep.ts";
import { answerSweep } from "#analysis/experiments/sweep-answer.ts";
import { sweepRunOf } from "#analysis/experiments/sweep-runs.ts";
import { type BaseRun, formOf, planOf } from "./form.ts";
import { plotOf, plottedRuns } from "./plot-data.ts";

const FACTORS: readonly Factor[] = [
  { kind: "variable", name: "batch", setting: "app.batch", current: 2, min: 1, max: 32, suggested: [2, 8] },
];
const BASE: BaseRun = {
  ...{ scenario: "app", seed: 42, parameters: {}, defects: [] },
  inputs: [{ atUs: 25e6, action: { kind: "set_config", target: "network", path: "app.traffic", value: 3 } }],
};

function plannedBy(params: Readonly<Record<string, string>>) {
  const plan = planOf(formOf(params, FACTORS, BASE, 26e6), FACTORS, BASE);
  if (!plan.ok) throw new Error(plan.error);
  return plan.value;
}

test("an empty form repeats the open run from its own seed, until well after its last fault", () => {
  const { sweep, varied } = plannedBy({});
  expect(sweep).toMatchObject({ seeds: [42, 43], untilUs: 35e6, inputs: BASE.inputs });
  expect(varied[0]?.values).toEqual([2, 8]);
});

test("a run that failed is a cross at the top of its column", () => {
  const plan = plannedBy({ vary: "app.batch", values: "16, 4,", seeds: "1" });
  const runs = plan.jobs.map((job) => sweepRunOf(job, { ok: false, error: "out of memory" }));
  const answer = answerSweep(plan, runs);
  const { dots = [], y } = plotOf(answer, plottedRuns(answer), 800, null);
  expect(dots).toMatchObject(
    ["batch = 4", "batch = 16", "The agents"].map((name, x) => {
      return { x, y: y.domain?.[1], isCross: true, label: `${name}, seed 42 (failed: out of memory).` };
    }),
  );
});
