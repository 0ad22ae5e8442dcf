// A fault stands for as long as the state has it, and its declared cure ends it.

import { expect, test } from "vitest";
import { slowDown } from "#beam/kernel/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { joinFaults, listCures, listMarksOn, listStanding } from "./fault.ts";

const run = openRun("consensus-five", 1);
run.advance(1_000_000, Infinity);
const start = run.capture();
const [node, link, process, network] = ["n2", "n1-n2", "n2:consensus", "network"].map((target) => ({
  target,
}));

function give(...actions: readonly Action[]): void {
  for (const action of actions) expect(giveInput(run.world, action).ok).toBe(true);
  run.advance(run.world.nowUs + 100_000, Infinity);
}

const standing = (): readonly string[] => listStanding(run.faults).map(({ label }) => label);

test.each<[string, Action]>([
  ["n2 down", { ...node, kind: "crash_node" }],
  ["n2 paused", { ...node, kind: "pause_node" }],
  ["n2 clock skewed", { ...node, kind: "clock", offsetMs: 50 }],
  ["n2 20× slower", { ...node, kind: "slow_node", factor: 20 }],
  ["Machines at half speed", { ...network, kind: "slow_machines", factor: 2 }],
  ["n2 disk read-only", { ...node, kind: "storage", state: "read_only" }],
  ["link n1-n2 cut", { ...link, kind: "cut_link" }],
  ["links cut", { ...network, kind: "cut_links", links: ["n1>n2"] }],
  ["n1, n2 cut off", { ...network, kind: "partition", group: ["n1", "n2"] }],
  ["network split", { ...network, kind: "split", groups: [["n1"], ["n2"]] }],
  ["link n1-n2 loses 30%", { ...link, kind: "loss", percent: 30 }],
  ["link n1-n2 degraded", { ...link, kind: "link_quality", delayMs: 20 }],
  ["link n1-n2 flaps", { ...link, kind: "flap_link", periodMs: 60, count: 100 }],
  ["link n1-n2 clogged", { ...link, kind: "clog_link" }],
  ["consensus suspended", { ...process, kind: "suspend_process" }],
  ["consensus hung", { ...process, kind: "hang_process" }],
  ["consensus limited", { ...process, kind: "limit_process", mailbox: 1_000 }],
  ["consensus init fails", { ...process, kind: "fail_next", where: "init", count: 1 }],
])("%s, until its cure", (label, action) => {
  run.restore(start);
  give(action);
  expect(standing()).toEqual([label]);
  give(...listCures(run.faults).map((cure) => cure.action));
  expect(run.faults).toMatchObject([{ fromUs: 1_000_001, toUs: 1_100_001, endedBy: 2 }]);
  expect(run.world.network.isCut(0, 1)).toBe(false);
});

test("a fault also ends with its node, with its last link, or by itself, but a slow machine restarts slow", () => {
  run.restore(start);
  give(
    { ...process, kind: "hang_process" },
    { ...node, kind: "pause_node" },
    { ...node, kind: "slow_node", factor: 3 },
  );
  give({ ...node, kind: "crash_node" });
  give({ ...node, kind: "restart_node" });
  expect(standing()).toEqual(["n2 3× slower"]);
  give(
    { ...node, kind: "slow_node", factor: 1 },
    { ...network, kind: "cut_links", links: ["n1-n2", "n1-n3"] },
  );
  give({ ...link, kind: "heal_link" }, { kind: "flap_link", target: "n4-n5", periodMs: 80, count: 2 });
  expect(standing()).toEqual(["links cut", "link n4-n5 flaps"]);
  give({ kind: "heal_link", target: "n3-n1" });
  expect(standing()).toEqual([]);
});

test("a fault that leaves the state without an input ends at the next whole second", () => {
  run.restore(start);
  give({ ...node, kind: "slow_node", factor: 3 });
  slowDown(run.world.nodes[1], 1, 0);
  run.advance(2_500_000, Infinity);
  expect(run.faults).toMatchObject([{ toUs: 2_000_000, endedBy: null }]);
});

test("a rewind forgets the end of a fault", () => {
  run.restore(start);
  give({ ...node, kind: "crash_node" });
  const during = run.capture();
  give({ ...node, kind: "restart_node" });
  run.restore(during);
  expect(standing()).toEqual(["n2 down"]);
  give();
  give({ ...node, kind: "restart_node" });
  expect(run.faults).toMatchObject([{ fromUs: 1_000_001, toUs: 1_200_001 }]);
});

test("faults that hit several nodes alike are joined, and a second one of a kind replaces the first", () => {
  run.restore(start);
  give(...["n1", "n2"].map((target): Action => ({ kind: "slow_node", target, factor: 2 })));
  expect(joinFaults(run.faults).map(({ label }) => label)).toEqual(["n1, n2 at half speed"]);
  give({ ...node, kind: "slow_node", factor: 5 });
  expect(standing()).toEqual(["n1 at half speed", "n2 5× slower"]);
});

test("a link's fault is marked at both ends, and one of the whole cluster once", () => {
  run.restore(start);
  give({ kind: "clog_link", target: "n2-n3" });
  const ofWorld = { ...run.faults[0], links: [], subject: "", label: "data service slow" };
  expect(["n1", "n2", "n3", "n4"].map((name) => listMarksOn([...run.faults, ofWorld], name))).toEqual([
    ["cluster: data service slow"],
    ["link n2-n3 clogged"],
    ["link n2-n3 clogged"],
    [],
  ]);
});

test("a flapping link is steadied from either end", () => {
  run.restore(start);
  give({ ...link, kind: "flap_link", periodMs: 1_000, count: 100 });
  give({ kind: "steady_link", target: "n2-n1" });
  run.advance(2_200_000, Infinity);
  expect([standing(), run.world.network.isCut(0, 1)]).toEqual([[], false]);
});

test("the cures of one process on two nodes have different titles", () => {
  run.restore(start);
  give(...["n1", "n2"].map((name): Action => ({ kind: "hang_process", target: `${name}:consensus` })));
  expect(listCures(run.faults).map(({ title }) => title)).toEqual([
    expect.stringMatching(/^Kill \w+ on n1$/),
    expect.stringMatching(/^Kill \w+ on n2$/),
  ]);
});
