import { expect, test } from "vitest";
import { CONVERGENCE_CHECKS } from "#analysis/campaign/convergence.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { SCENARIO_LISTS } from "./generated/scenarios.ts";
import { campaignSetup } from "./seeded-bug-setup.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";

const CHECKERS = [
  ...new Set(SCENARIO_LISTS.flat().flatMap(({ checkers }) => checkers.map(({ id }) => id))),
  ...Object.keys(CONVERGENCE_CHECKS),
];

test("every checker and every convergence check is the target of a seeded bug", () => {
  expect(CHECKERS.filter((id) => !SEEDED_BUGS.some(({ checker }) => checker === id))).toEqual([]);
});

test("the plan and the parameters of each bug fit its scenario", () => {
  for (const { id, plan = [], ...bug } of SEEDED_BUGS) {
    const scenario = scenarioNamed(bug.scenario, bug.parameters);
    const { parameters, planned } = campaignSetup(scenario, [id]);
    expect(planned.length, id).toBeGreaterThanOrEqual(plan.length);
    expect(resolveParameters(scenario, parameters), id).toMatchObject({ ok: true });
  }
});
