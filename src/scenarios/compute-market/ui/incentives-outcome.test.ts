// @module-tag slow
// The Incentives page on a real run: agents cheat for 8 s against the mechanisms, and for 10 s without them.

import { beforeAll, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { suggestedDeviator } from "../incentives/suggested-deviators.ts";
import { MECHANISM_IDS } from "../names.ts";
import type { IncentivesData } from "../view/assigns.ts";
import { createIncentivesView } from "../view/economy-views.ts";
import { incentivesOutcome, nextStep } from "./incentives-outcome.ts";

const ONE_NODE = { nodes: 1, agentsPerNode: 6, trialEveryTasks: 0, learningRate: 0.1 };

let data: IncentivesData;

beforeAll(() => {
  const agents = [1, 2, 3, 4, 5, 6].map((number) => `agent_0${number}`);
  const plan = MECHANISM_IDS.map(
    (id) => `at 100 ms: make ${suggestedDeviator(id, agents)} deviate from ${id.replaceAll("_", " ")}`,
  );
  const inputs = scriptOf([...plan, "at 8 s: turn all incentives off"].join("\n"), ALL_ACTIONS.specs);
  const run = new Run({ ...optionsFor("compute-market", 1, ONE_NODE), inputs });
  run.advance(18_000_000, Number.POSITIVE_INFINITY);
  expect([run.checks.firstViolation, run.skipped]).toEqual([undefined, []]);
  data = createIncentivesView().render(run).data;
}, 60_000);

test.each(MECHANISM_IDS)("deviating loses under %s, and not without it", (id) => {
  const { on, off } = data.mechanisms.find((one) => one.id === id);
  expect(on.deviator).toBeLessThan(on.honest);
  expect(off.deviator).toBeGreaterThanOrEqual(off.honest);
});

test("the page says so, and offers to turn the mechanisms on again", () => {
  expect(incentivesOutcome(data)).toMatchObject({
    tone: "warning",
    text: expect.stringMatching(/in 0 of 9 cases with the mechanism on, and in [89] of 9/),
  });
  expect(nextStep(data).label).toBe("Turn the mechanisms on");
});

test("a mechanism that has no say in the run is not counted", () => {
  expect(incentivesOutcome({ ...data, tradesModels: false }).text).toMatch(
    /in 0 of 7 cases.*No model is for sale/,
  );
  expect(incentivesOutcome({ ...data, auction: "pay_as_bid" }).text).toMatch(
    /in 0 of 8 cases.*not VCG: Pay as bid/,
  );
});
