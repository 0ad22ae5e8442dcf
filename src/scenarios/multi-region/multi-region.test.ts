// @module-tag slow
// Placements under the same faults, the tables, and the on-demand agents.

import { expect, test } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readAgents } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { ACTIONS } from "./actions.ts";
import { JOB_RUNNER } from "./jobs.ts";
import { candidatePlacements, readLayout } from "./layout.ts";
import { readFigures } from "./readings.ts";
import { DEFAULT_LATENCY, DEFAULT_PRICES } from "./tables.ts";

const QUIET = { taskEveryMs: 2_000, trialEveryTasks: 0, onDemandAgents: 0 };
const ALL = Number.POSITIVE_INFINITY;
const { resources, parameters: DEFAULTS } = optionsFor("multi-region", 1, {});

function measure(placement: string, plan: string, more = {}) {
  const job = {
    seed: 1,
    parameters: { ...QUIET, placement, ...more },
    inputs: scriptOf(plan, ACTIONS),
    untilUs: 10e6,
  };
  return JOB_RUNNER.run(job, { resources });
}

const [ONE_ZONE, THREE_ZONES, TWO_REGIONS, THREE_REGIONS] = candidatePlacements(
  readLayout(DEFAULTS).value,
).map(({ zones }) => zones);

test("editing a latency does not change the placements that are compared", () => {
  const latency = DEFAULT_LATENCY.replace("virginia/ohio/12", "virginia/ohio/100");
  expect(candidatePlacements(readLayout({ ...DEFAULTS, latency }).value).at(-1).zones).toBe(THREE_REGIONS);
});

test("only three regions survive the outage of a region, and pay for it in latency and transfer", () => {
  const plan = "at 4 s: take down region virginia for 5 s";
  const [zones, two, three] = [THREE_ZONES, TWO_REGIONS, THREE_REGIONS].map((one) => measure(one, plan));
  expect(zones.availability).toBeLessThan(0.5);
  expect(two.availability).toBeLessThan(0.5);
  expect(three.availability).toBeGreaterThan(0.8);
  expect(zones.commitP50Us).toBeLessThan(8_000);
  expect(three.commitP50Us).toBeGreaterThan(12_000);
  expect(three.costPerHour.transfer).toBeGreaterThan(zones.costPerHour.transfer);
});

test("three zones survive the outage of a zone, and one zone pays nothing for transfer", () => {
  const [one, three] = [ONE_ZONE, THREE_ZONES].map((zones) =>
    measure(zones, "at 4 s: take down zone virginia_a for 5 s"),
  );
  expect(one.availability).toBeLessThan(0.5);
  expect(three.availability).toBeGreaterThan(0.8);
  expect(one.costPerHour).toMatchObject({ transfer: 0, total: expect.closeTo(5 * 0.04) });
});

test("a user's tables set the latency and the price", () => {
  const tables = {
    nodes: 3,
    clientRegion: "us-east-1",
    latency: "\uFEFFus-east-1,us-east-1,1\r\nEU-West-1\teu-west-1\t1\r\neu-west-1 us-east-1 200\r\n",
    prices: "us-east-1 1 0 0 0; eu-west-1 10 0 0 0",
  };
  const { commitP50Us, costPerHour } = measure("eu-west-1a eu-west-1b", "", tables);
  expect(commitP50Us / 1_000).toBeGreaterThan(200);
  expect(commitP50Us / 1_000).toBeLessThan(225);
  expect(costPerHour.total).toBe(30);
});

test.each([
  [{ latency: `${DEFAULT_LATENCY}; virginia ohio` }, 'latency, row 11 ("virginia ohio"): expected 3 cells'],
  [{ latency: DEFAULT_LATENCY.replace("ohio/12", "ohio/12ms") }, '"12ms" is not a number from 0.5 to 400'],
  [{ latency: DEFAULT_LATENCY.replace("virginia/ohio/12", "") }, 'needs a row for "ohio virginia"'],
  [{ latency: `${DEFAULT_LATENCY}; ohio virginia 13` }, "an earlier row gives this pair 12 ms"],
  [{ latency: "virgina ohio 12" }, 'no region "virgina"; the nearest is virginia'],
  [{ latency: "x".repeat(5_001) }, "longer than 5000 characters"],
  [{ prices: DEFAULT_PRICES.replace("0.04", "0,04") }, "expected 5 cells"],
  [{ prices: DEFAULT_PRICES.replace("0.04", "-1") }, '"-1" is not a number'],
  [{ prices: `${DEFAULT_PRICES}; ohio 1 1 1 1` }, "ohio has a row already"],
  [{ prices: "" }, "prices: the table needs a row"],
  [{ placement: "paris_a" }, '"paris_a" is not a zone'],
  [{ placement: "virginia_aohio_a" }, "is not a zone"],
  [{ placement: "" }, "name 1 to 5 zones"],
  [{ clientRegion: "mars" }, "clientRegion: the price table has no region"],
])("bad input %# is refused with its cause", (given, message) => {
  const { scenario } = optionsFor("multi-region", 1);
  expect(scenario.checkFiles({ ...DEFAULTS, ...given }, resources)).toContain(message);
});

test("an on-demand agent stops when idle, starts cold for a request, really trains, and is billed only while it runs", () => {
  const given = {
    nodes: 3,
    onDemandAgents: 1,
    burstEveryS: 0,
    trialEveryTasks: 0,
    coldStartMs: 1_500,
    idleTimeoutS: 2,
  };
  const inputs = scriptOf("at 8 s: invoke 1 training task\nat 11 s: invoke 1 training task", ACTIONS);
  const run = new Run({ ...optionsFor("multi-region", 1, given), inputs, isLean: true });
  const { nodes, network, parameters } = run.world;
  const at = (seconds: number) => {
    run.advance(seconds * 1e6, ALL);
    return { ...readFigures(nodes, readLayout(parameters).value, network).onDemand, ...readAgents(nodes)[2] };
  };
  const [idle, stillIdle, served] = [at(5), at(8), at(12.5)];
  expect(idle.status).toBe("stopped");
  expect(stillIdle.billedUs).toBe(idle.billedUs);
  expect(served).toMatchObject({ status: "running", tasks: 2, served: 2, coldStarts: 2 });
  expect(served.coldP50Us).toBeGreaterThan(1_500_000);
  expect(served.warmP50Us).toBeLessThan(1_100_000);
  expect((served.billedUs - idle.billedUs) / 1e6).toBeCloseTo(4.2, 0);
  expect(run.checks.firstViolation).toBeUndefined();
});

function playOnDemand(plan: string, untilS: number) {
  const given = { ...QUIET, nodes: 3, onDemandAgents: 2, burstEveryS: 0, coldStartMs: 200, idleTimeoutS: 1 };
  const options = optionsFor("multi-region", 1, { ...given, taskEveryMs: 750 });
  const run = new Run({ ...options, inputs: scriptOf(plan, options.scenario.actions), isLean: true });
  const trainers = [];
  run.onDomainEvent = ({ name, data }) => name === "agent.task_finished" && trainers.push(data.agent);
  run.advance(untilS * 1e6, ALL);
  expect(run.checks.firstViolation).toBeUndefined();
  return { run, trainers };
}

// Both on-demand agents, agent_02 on n2 and agent_03, have stopped by 3 s.
test.each([
  ["retired", "at 3 s: retire agent_02\nat 3.5 s: invoke 1 training task"],
  ["suspended", "at 0.8 s: suspend agent_02\nat 3.5 s: invoke 1 training task"],
  ["suspended with the task", "at 0.7 s: invoke 1 training task\nat 0.9 s: suspend agent_02"],
  ["hung", "at 0.8 s: hang n2:agent_02\nat 3.5 s: invoke 1 training task"],
  ["on a crashed node", "at 3 s: crash n2\nat 3.5 s: invoke 1 training task"],
  ["cut off from the dispatcher", "at 3 s: cut n2-n4\nat 3.5 s: invoke 1 training task"],
])("a task goes to the second agent when the first is %s", (_, plan) => {
  const { run, trainers } = playOnDemand(plan, 7);
  const { nodes, network, parameters } = run.world;
  expect(readFigures(nodes, readLayout(parameters).value, network).onDemand).toMatchObject({
    served: 1,
    queued: 0,
  });
  expect(trainers.filter((agent) => agent !== "agent_01")).toEqual(["agent_03"]);
});

test("tasks that the dispatcher has accepted outlive its crash", () => {
  const { run } = playOnDemand("at 0.25 s: invoke 2 training tasks\nat 0.3 s: kill n4:dispatcher", 0.5);
  const { nodes, network, parameters } = run.world;
  expect(readFigures(nodes, readLayout(parameters).value, network).onDemand).toMatchObject({ queued: 2 });
});

test("every action ends as done, refused or skipped", () => {
  const actions = [
    ...Array(3).fill("invoke 90 training tasks"),
    "take down zone virginia_a",
    "take down region mars",
  ];
  const { run } = playOnDemand(actions.map((action) => `at 0.1 s: ${action}`).join("\n"), 0.2);
  expect(outcomesOf(run).map(({ status, reason }) => reason ?? status)).toEqual([
    "done",
    "done",
    "the queue holds 200 tasks and had room for 20 of these 90",
    "done",
    expect.stringContaining("no node runs in region"),
  ]);
});

test.each([
  ["regions_ack_before_commit", "regions_acknowledged_is_committed"],
  ["regions_bills_stopped_agents", "regions_billed_only_while_running"],
])("%s is found by %s", (seededBug, checker) => {
  const run = new Run({ ...optionsFor("multi-region", 1), defects: [seededBug], isLean: true });
  run.advance(5_000_000, ALL);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
