// The Foundation inside the platform scenario, with training agents and real faults.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { readAlertHistory, readHealth, readServices } from "#mabeam/platform/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { drawFaults } from "#testing/testkit/sim/random-faults.ts";

/** Runs with these actions, each at its second. `tasks` counts the training tasks from second 3 on. */
function play(steps: readonly (readonly [number, Action])[], untilSecond: number, seed = 1) {
  const run = openRun("platform", seed, { isLean: true });
  const { nodes } = run.world;
  let tasks = 0;
  run.onDomainEvent = ({ name, atUs }) => {
    if (name === "agent.task_finished" && atUs > 3 * SECOND_US) tasks++;
  };
  for (const [second, action] of steps) {
    run.advance(second * SECOND_US, Number.POSITIVE_INFINITY);
    expect(giveInput(run.world, action)).toMatchObject({ ok: true });
  }
  run.advance(untilSecond * SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  const history = readAlertHistory(nodes);
  const subjectsOf = (id: string) => history.filter(({ rule }) => rule === id).map(({ subject }) => subject);
  return { nodes, tasks, history, subjectsOf, health: readHealth(nodes).health };
}

const calm = play([], 28);
const services = readServices(calm.nodes).flatMap(({ node, name }) => (node === "n1" ? [name] : []));

test.each(testSeeds([1], 3))("without faults no alert fires (seed %i)", (seed) => {
  expect(seed === 1 ? calm : play([], 20, seed)).toMatchObject({ health: 1, history: [] });
});

test.each(services)("with %s hung, training goes on and health returns by itself", (name) => {
  const { tasks, health, subjectsOf } = play([[3, { kind: "hang_process", target: `n1:${name}` }]], 28);
  expect(subjectsOf("service_unhealthy")).toEqual([name === "health_monitor" ? "n1" : `n1:${name}`]);
  expect(subjectsOf("restart_storm")).toEqual([]);
  expect(tasks).toBeGreaterThanOrEqual(0.8 * calm.tasks);
  expect(health).toBe(1);
});

test("a suspended agent raises one alert, which resolves when it is resumed", () => {
  const target = "n2:agent_02";
  const { history } = play(
    [
      [3, { kind: "suspend_process", target }],
      [8, { kind: "resume_process", target }],
    ],
    11,
  );
  expect(history).toMatchObject([
    { rule: "agent_unresponsive", subject: "agent_02", resolvedAtUs: expect.any(Number) },
  ]);
});

test("an agent in a crash loop raises one restart storm", () => {
  const kill: Action = { kind: "kill_process", target: "n2:agent_02", reason: "kill" };
  const { history } = play(
    [3, 3.3, 3.6, 5].map((second) => [second, kill]),
    18,
  );
  expect(history).toMatchObject([{ rule: "restart_storm", subject: "n2", resolvedAtUs: expect.any(Number) }]);
});

test("a partition raises no_leader once, and every alert resolves after the heal", () => {
  const { history, subjectsOf, health } = play(
    [
      [3, { kind: "partition", target: "network", group: ["n1", "n2"] }],
      [12, { kind: "heal_all", target: "network" }],
    ],
    20,
  );
  expect(subjectsOf("no_leader")).toEqual(["cluster"]);
  expect(subjectsOf("service_unhealthy").toSorted()).toEqual(["n1", "n2", "n3", "n4", "n5"]);
  expect([health, history.filter(({ resolvedAtUs }) => resolvedAtUs === null)]).toEqual([1, []]);
});

test.each(testSeeds([2], 4))(
  "after random faults health returns and all alerts resolve (seed %i)",
  (seed) => {
    const options = optionsFor("platform", seed);
    const phases = { faultsUs: 8 * SECOND_US, healthyUs: 6 * SECOND_US, meanGapUs: SECOND_US / 4 };
    const { inputs, untilUs } = drawFaults(options, phases);
    const run = new Run({ ...options, inputs, isLean: true });
    run.advance(untilUs + 14 * SECOND_US, Number.POSITIVE_INFINITY);
    const { nodes } = run.world;
    expect(run.checks.firstViolation).toBeUndefined();
    expect(readServices(nodes).filter(({ status }) => status !== "healthy")).toEqual([]);
    expect(readAlertHistory(nodes).filter(({ resolvedAtUs }) => resolvedAtUs === null)).toEqual([]);
  },
  // A seed that draws only bursts and herds handles several times the usual number of events.
  600_000,
);
