// @module-tag slow
// Insurance under a partition, and the combinatorial auction, on the running platform.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { readServerState } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readEconomy } from "../readings/economy.ts";
import { summarizeEconomy } from "../readings/summary.ts";
import { MONEY_SUPPLY } from "../rules/ledger.ts";

const ONE_NODE = { nodes: 1, agentsPerNode: 6, trialEveryTasks: 0, learningRate: 0.1 };

function open(parameters, plan = "") {
  const options = optionsFor("compute-market", 1, parameters);
  const run = new Run({ ...options, inputs: scriptOf(plan, ALL_ACTIONS.specs) });
  const at = (seconds) => {
    run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
    expect([run.checks.firstViolation, run.skipped]).toEqual([undefined, []]);
    return summarizeEconomy(run.world.nodes);
  };
  return { run, at };
}

test("an honest agent is paid once for each round that a partition cost it, and no claim of its is fined", () => {
  const { run, at } = open(
    { agentsPerNode: 1, trialEveryTasks: 0, incentives: "on", conduct: "honest" },
    "at 3 s: cut n1 from n3 for 2 s\nat 3 s: cut n2 from n3 for 2 s",
  );
  const { incentives, money } = at(9);
  const { policies } = readEconomy(run.world.nodes).incentives;
  expect(policies.agent_03.outages).toBeGreaterThan(0);
  expect([policies.agent_03.payouts, money]).toEqual([policies.agent_03.outages, MONEY_SUPPLY]);
  const { agents } = incentives.find(({ id }) => id === "insurance").on;
  expect(agents.agent_03.credits).toBeGreaterThan(1_000 * policies.agent_03.outages - 500);
});

test("agents win bundles, and a slot without data trains on the batch before it", () => {
  const { run, at } = open({ ...ONE_NODE, auction: "combinatorial", grants: 0, sharing: "off" });
  const cursors = new Map();
  for (let tenths = 1; tenths <= 70; tenths++) {
    const summary = at(tenths / 10);
    expect(summary?.efficiency ?? 1).toBe(1);
    for (const { agent } of summary?.agents ?? []) {
      const learnt = readServerState(run.world.nodes[0], agent)?.learnt;
      if (learnt !== undefined) cursors.set(`${agent} ${learnt.tasks}`, JSON.stringify(learnt.cursor));
    }
  }
  const tasks = Object.entries(readEconomy(run.world.nodes).traders).flatMap(
    ([agent, { slots, echoSlots }]) =>
      Array.from({ length: slots }, (_, i) => i + 1)
        .filter((task) => cursors.has(`${agent} ${task}`))
        .map((task) => ({
          isRepeated: cursors.get(`${agent} ${task}`) === cursors.get(`${agent} ${task - 1}`),
          nextHasNoData: echoSlots.includes(task + 1),
        })),
  );
  expect(tasks.filter(({ isRepeated }) => isRepeated).length).toBeGreaterThan(1);
  expect(tasks.filter(({ isRepeated, nextHasNoData }) => isRepeated !== nextHasNoData)).toEqual([]);
});
