// @module-tag slow
// The record of ownership against the registries themselves, and the cards that the page makes of it.
import { expect, test } from "vitest";
import { NAMES_MAX } from "#analysis/run/ownership-log.ts";
import { Run } from "#analysis/run/run.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import type { Action } from "#worker/protocol.ts";
import { lanesFor } from "#worker/views/name-lanes.ts";
import { createRegistryView } from "../view/registry-view.ts";
import { cardsOf, describeGap, findLatestGap } from "./name-cards.ts";

const SLOW = { timeout: 120_000 };

const read = (run: Run, params = {}) => createRegistryView().render(run, {} as never, params);
const told = (run: Run): string =>
  cardsOf(read(run).chosen)
    .map(({ title }) => title)
    .join(" ");
const kill = (target: string): Action => ({ kind: "kill_process", target, reason: "kill" });

function give(run: Run, action: Action, seconds: number): void {
  run.world.take(action);
  run.advance(run.world.nowUs + 1e6 * seconds, Number.POSITIVE_INFINITY);
}

function platform(parameters = {}, isLean = false): Run {
  const options = optionsFor("platform", 42, {
    nodes: 3,
    agentsPerNode: 1,
    taskEveryMs: 1_000,
    ...parameters,
  });
  const run = new Run({ ...options, checks: false, isLean });
  run.advance(1_500_000, Number.POSITIVE_INFINITY);
  return run;
}

function expectTrueRecord({ world, owners }: Run): void {
  const real = world.nodes.flatMap((node) => [
    ...Array.from(node.names, ([key, pid]) => `/${key} ${pid}`),
    ...(readRegistry(node)?.entries ?? [])
      .filter(({ pid }) => node.find(pid))
      .map(({ namespace, key, pid }) => `${namespace}/${key} ${pid}`),
  ]);
  const recorded = owners
    .capture()
    .filter(({ kind }) => kind === "local" || kind === "platform")
    .flatMap(({ registry, key, holdings }) =>
      holdings.flatMap(({ pid, end }) => (end ? [] : `${registry}/${key} ${pid}`)),
    );
  expect(recorded.sort().join("\n")).toBe(real.sort().join("\n"));
}

test("a restart within a millisecond leaves its gap, rewinds with the run and changes no hash", SLOW, () => {
  const [run, unobserved] = [platform(), platform({}, true)];
  const [capture, before, old] = [run.capture(), read(run), String(run.world.nodes[1].names.get("agent_02"))];
  for (const one of [run, unobserved]) give(one, kill("n2:agent_02"), 1);
  const after = read(run);
  expect(after.chosen.periods.map(({ pids }) => pids)).toEqual([
    [old],
    [],
    [String(run.world.nodes[1].names.get("agent_02"))],
  ]);
  expect(told(run)).toMatch(/^You killed agent_02. A new process .* Others find it again by name.$/);
  expect(after.chosen.story.during.toUs - after.chosen.story.during.fromUs).toBeLessThan(1_000);
  expect(lanesFor(run, [old], 3).map(({ id }) => id)).toEqual([after.chosen.id]);
  expect(read(run, { filter: "services n2 telemetry" }).lanes[0].id).toBe("services on n2/telemetry");
  expect(run.world.hash()).toBe(unobserved.world.hash());
  run.restore(capture);
  expect(read(run)).toEqual(before);
  give(run, kill("n2:agent_02"), 1);
  expect(read(run)).toEqual(after);
});

test.each([
  ["the platform", () => platform()],
  ["the legacy backend", () => platform({ stage: 0 })],
  ["the replicated registry", () => openRun("split-heal-registry", 1, { checks: false })],
])("the record equals the tables of %s through crashes of the registry", SLOW, (_, open) => {
  const run = open();
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const faults: Action[] = [
    kill("n1:process_registry"),
    kill("n2:registry_tables"),
    { kind: "crash_node", target: "n3" },
    { kind: "restart_node", target: "n3" },
  ];
  for (const fault of faults) {
    give(run, fault, 0.01);
    expectTrueRecord(run);
    run.advance(run.world.nowUs + 1_000_000, Number.POSITIVE_INFINITY);
    expectTrueRecord(run);
  }
});

test("a name is on its holder's node, and a restart's gap reads differently from a crash's", SLOW, () => {
  const run = platform();
  const tileOf = (label: string) => {
    const { nodes, lanes, nowUs } = read(run);
    const { id, periods } = lanes.find((lane) => lane.id === `agents/${label}`);
    const rows = nodes.filter(({ names }) => names.some((name) => name.id === id));
    return `${rows.map((row) => `${row.label} ${row.status}`)}: ${describeGap(findLatestGap(periods), nowUs)}`;
  };
  const labels = (params = {}) => read(run, params).lanes.map(({ label }) => label);
  expect(labels()).not.toContain("agent_directory");
  expect(labels({ count: 80 })).toContain("agent_directory");
  give(run, kill("n2:agent_02"), 1);
  expect(tileOf("agent_02")).toMatch(/^n2 up: had no holder for \d+\sµs$/);
  give(run, { kind: "crash_node", target: "n3" }, 0.5);
  expect(tileOf("agent_03")).toMatch(/^n3 crashed: no holder for 500\sms$/);
  run.advance(run.world.nowUs + 6_000_000, Number.POSITIVE_INFINITY);
  expect(tileOf("agent_03")).toMatch(/^n[12] up: had no holder for [\d.]+\ss$/);
  const { nodes, matchCount } = read(run);
  expect(nodes.reduce((sum, { names, moreCount }) => sum + names.length + moreCount, 0)).toBe(matchCount);
});

test("an agent that has moved is never shown by its local name, which has other gaps", SLOW, () => {
  const run = platform({ agentsPerNode: 2 });
  give(run, { kind: "crash_node", target: "n2" }, 5);
  give(run, { kind: "restart_node", target: "n2" }, 3);
  const { neighbours } = read(run).chosen;
  expect(neighbours.length).toBeGreaterThan(1);
  expect(neighbours.filter(({ id, label }) => /^agent_\d/.test(label) && id !== `agents/${label}`)).toEqual(
    [],
  );
});

test("beside the chosen name stand others of its node, and first those with the longest gap", SLOW, () => {
  const run = platform();
  const { chosen } = read(run);
  const pids = [chosen, ...chosen.neighbours].map(({ periods }) => periods.at(-1).pids[0]);
  expect(new Set(pids).size).toBe(6);
  expect(pids.filter((pid) => !pid.startsWith("<n1."))).toEqual([]);
  give(run, kill("n1:foundation"), 1);
  const { label, neighbours, story, periods } = read(run).chosen;
  expect([label, neighbours[0].id]).toEqual(["foundation", "agents/agent_01"]);
  expect(story.after.pids).toEqual(periods.at(-1).pids);
  expect(cardsOf(read(run).chosen)[1].detail).toBe("An earlier restart had failed.");
});

test("a crash with many failed restarts keeps its first holder, and counts the attempts", SLOW, () => {
  const run = platform();
  const old = String(run.world.nodes[0].names.get("placement_sup"));
  give(run, { kind: "hang_process", target: "n1:agent_01" }, 0.1);
  give(run, kill("n1:placement_sup"), 0.2);
  const { label, periods } = read(run, { name: "local names on n1/placement_sup" }).chosen;
  expect([label, periods[0].pids]).toEqual(["placement_sup", [old]]);
  const counts = periods.flatMap(({ failedRestarts }) => failedRestarts ?? []);
  expect(counts).toHaveLength(1);
  const { chosen } = read(run, { name: "local names on n1/placement_sup" });
  expect(cardsOf(chosen)[0].title).toBe("You killed placement_sup.");
  expect(counts[0]).toBeGreaterThan(8);
});

test("a partition gives a name a holder on each side, until it heals", SLOW, () => {
  const run = platform({ agentsPerNode: 2 });
  give(run, { kind: "switch_registry", target: "network", backend: "replicated" }, 3);
  expect(read(run)).toMatchObject({
    backend: { active: "replicated" },
    chosen: { answers: [{ nodes: ["n1", "n2", "n3"] }] },
  });
  give(run, { kind: "partition", target: "network", group: ["n3"] }, 7);
  const { answers, periods } = read(run).chosen;
  const [old, next] = periods.at(-1).pids;
  expect(answers).toEqual([
    { nodes: ["n1", "n2"], pid: next },
    { nodes: ["n3"], pid: old },
  ]);
  expect(told(run)).toMatch(/partitioned.* 2 holders/);
  const tiles = read(run).nodes.flatMap(({ names }) => names.filter(({ id }) => id === read(run).chosen.id));
  expect(tiles.map(({ pid }) => pid)).toEqual([next, old]);
  const { lanes, chosen } = read(run, { count: 200 });
  const others = lanes.filter((lane) => lane.periods.at(-1).state === "conflict").length - 1;
  expect([chosen.otherConflicts, others > 0]).toEqual([others, true]);
  expect(cardsOf(chosen)[2].detail).toContain(`${others} other name`);
  give(run, { kind: "heal_all", target: "network" }, 7);
  expect(told(run)).toMatch(/partitioned.* one holder again/);
  expectTrueRecord(run);
});

test("the record is bounded, and released names do not evict a lost one", SLOW, () => {
  const run = openRun("registers", 1);
  run.advance(100_000, Number.POSITIVE_INFINITY);
  give(run, { kind: "crash_node", target: "n2" }, 0.1);
  const [[node], lost] = [run.world.nodes, read(run).chosen];
  const change = (key: number, isHeld: boolean): void =>
    run.owners.change(node, { kind: "unique", registry: "jobs", key, pid: node.initPid, isHeld });
  for (let job = 0; job < 2_000; job++)
    for (const isHeld of [true, false]) {
      run.step();
      for (const key of [job, -1]) change(key, isHeld);
    }
  expect(run.owners.capture().flatMap(({ holdings }) => holdings).length).toBeLessThan(300);
  expect(read(run).chosen).toEqual(lost);
  for (let job = 0; job < NAMES_MAX + 10; job++) change(job, true);
  expect(read(run)).toMatchObject({ matchCount: NAMES_MAX, reachedLimit: NAMES_MAX });
});
