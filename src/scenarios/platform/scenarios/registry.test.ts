// @module-tag slow
// The registry of the platform, driven by plans on one node.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import { type RegistryStatus, readRegistryStatus } from "#foundation/registry/switching/index.ts";
import { LEGACY_FAULTS, REGISTRY_FLAGS } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "../index.ts";

const SMALL = { nodes: 1, agentsPerNode: 2, trialEveryTasks: 0, taskEveryMs: 1_000 };

function play(seconds: number, plan: string, parameters: Parameters = {}, defects: readonly string[] = []) {
  const inputs = scriptOf(plan, platform.actions);
  const run = new Run({ ...optionsFor("platform", 1, { ...SMALL, ...parameters }), inputs, defects });
  const emitted: [string, unknown][] = [];
  const node = run.world.nodes[0] as (typeof run.world.nodes)[number];
  const inner = node.onEmit;
  node.onEmit = (...args) => {
    emitted.push([args[0], args[1]]);
    inner?.(...args);
  };
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return {
    run,
    status: readRegistryStatus(node) as RegistryStatus,
    names: (readRegistry(node)?.entries ?? []).map(({ namespace, key }) => `${namespace}/${key}`),
    events: (name: string) =>
      emitted.filter(([event]) => event === `registry.${name}`).map(([, data]) => data),
    violated: run.checks
      .states()
      .filter(({ violation, expectedFailure }) => violation ?? expectedFailure)
      .map(({ id }) => id),
  };
}

const STORM = "at 0.5 s: run a lookup storm on n1";

describe("under a lookup storm", () => {
  test.each([
    ["a switch", "at 1 s: set the registry backend to table", {}, "table"],
    [
      "a rollback before the cut-over",
      "at 1 s: set the registry backend to table\nat 2 s: revert the registry backend",
      {},
      "optimised",
    ],
    [
      "a rollback after it",
      "at 1 s: set the registry backend to partitioned\nat 4 s: revert the registry backend",
      {},
      "optimised",
    ],
    [
      "a second switch",
      "at 1 s: set the registry backend to table\nat 1.3 s: set the registry backend to partitioned",
      {},
      "partitioned",
    ],
    [
      "a crash of the server during a switch",
      "at 1 s: set the registry backend to table\nat 1.31 s: kill n1:process_registry",
      {},
      "table",
    ],
    ["a failover", "at 0.9 s: make the registry backend of n1 sick", {}, "partitioned"],
    ["leaving stage 0", "at 1 s: apply stage 1", { stage: 0 }, "optimised"],
  ])("%s loses no entry and fails no lookup", (_, plan, parameters, active) => {
    const { events, status, violated } = play(6, `${STORM}\n${plan}`, parameters);
    expect(events("storm_finished")).toMatchObject([{ lookups: 2_000, failed: 0, lost: 0 }]);
    expect(status.active).toBe(active);
    // The legacy index is stale until the cut-over.
    if ("stage" in parameters) return;
    expect(events("storm_finished")).toMatchObject([{ stale: 0 }]);
    expect(violated).toEqual([]);
  });
});

test("a rollback after the window is a migration back, and a stage can be rolled back to the legacy registry", () => {
  const plan =
    "at 0.5 s: set the registry backend to table\nat 8 s: revert the registry backend\nat 10 s: apply stage 0";
  const { events, names } = play(12, plan);
  expect(events("cut_over")).toMatchObject([
    { to: "table", cause: "request" },
    { to: "optimised", cause: "rollback" },
    { to: "legacy", cause: "configuration" },
  ]);
  expect(names).toEqual(expect.arrayContaining(["agents/agent_01", "services/config_server"]));
});

test("a switch that cannot start says why", () => {
  const plan = "at 0.5 s: set the registry backend to optimised\nat 0.6 s: revert the registry backend";
  expect(play(1, plan).events("switch_refused")).toEqual([
    { reason: "the optimised backend is already in use" },
    { reason: "there is no switch to roll back" },
  ]);
  expect(play(1, plan, { stage: 0 }).events("switch_refused")[0]).toEqual({
    reason: "the legacy registry ignores its backend setting",
  });
});

describe("a sick backend", () => {
  const plan =
    "at 0.5 s: make the registry backend of n1 sick\nat 0.6 s: kill n1:config_server\nat 0.6 s: kill n1:agent_01";
  const restarted = ["services/config_server", "agents/agent_01"];

  test("is replaced, and whoever it refused registers afterwards", () => {
    expect(play(6.5, plan).names).toEqual(expect.arrayContaining(restarted));
  });

  test("stays in use at stage 0, where nobody monitors it", () => {
    expect(play(6.5, plan, { stage: 0 }).names.filter((name) => restarted.includes(name))).toEqual([]);
  });

  test("is kept if it recovers before the third check", () => {
    const { events, status } = play(4, "at 0.5 s: make the registry backend of n1 sick for 2 s");
    expect(events("health_changed")).toMatchObject([{ status: "degraded" }, { status: "healthy" }]);
    expect(status).toMatchObject({ active: "optimised", migration: null });
  });
});

describe("the drills", () => {
  const faults = Object.keys(LEGACY_FAULTS);

  test.each([
    ["split_stores", "registry_one_source_of_truth"],
    ["table_owner", "registry_loses_no_entry"],
    ["double_registration", "one_holder"],
    ["lost_metadata", undefined],
    ["false_unregister", "registry_one_source_of_truth"],
    ["stale_index", "registry_one_source_of_truth"],
  ])("reproduce %s at stage 0, where %s is an expected failure", (fault, checker) => {
    const { events, violated, run } = play(1.2, `at 0.5 s: reproduce ${fault} on n1`, { stage: 0 });
    expect(events("drill_finished")).toMatchObject([{ fault, isReproduced: true }]);
    if (checker !== undefined) expect(violated).toContain(checker);
    expect(run.stopped).toBe(false);
  });

  test.each([1, 4])("reproduce nothing at stage %i", (stage) => {
    const plan = faults
      .map((fault, index) => `at ${500 + 100 * index} ms: reproduce ${fault} on n1`)
      .join("\n");
    const { events, violated } = play(1.5, plan, { stage });
    expect(events("drill_finished")).toMatchObject(faults.map((fault) => ({ fault, isReproduced: false })));
    expect(violated.filter((id) => REGISTRY_FLAGS[0]?.breaks?.includes(id))).toEqual([]);
  });
});

test.each([
  ["on", 0],
  ["off", 3],
])("with supervision %s, a killed clean-up reports success and leaves %i processes", (flag, left) => {
  const plan = "at 0.5 s: clean up a test namespace on n1\nat 0.6 s: kill n1:namespace_cleanup";
  const { events, names } = play(1.2, plan, { supervised_namespace_cleanup: flag });
  expect(events("cleanup_finished")).toMatchObject([{ stopped: 3, left: 0 }]);
  expect(names.filter((name) => name.startsWith("test_"))).toHaveLength(left);
});

test.each([
  ["on", true],
  ["off", false],
])(
  "with direct writes %s, a process can register while the server is suspended: %s",
  (flag, isRegistered) => {
    const plan = "at 0.5 s: suspend n1:process_registry\nat 0.7 s: reproduce double_registration on n1";
    const warmUp = "at 0.3 s: reproduce stale_index on n1";
    const { events } = play(1, `${warmUp}\n${plan}`, { registry_direct_writes: flag });
    expect(events("drill_finished").length === 2).toBe(isRegistered);
  },
);

test.each([
  ["registry_stale_cache", STORM, "registry_one_source_of_truth"],
  ["registry_cuts_over_early", "at 0.5 s: set the registry backend to table", "registry_loses_no_entry"],
  ["registry_migration_drops_metadata", "at 0.5 s: apply stage 0", "registry_keeps_metadata"],
  ["registry_abandons_healthy_backend", STORM, "registry_fails_over_when_sick"],
])("the seeded bug %s is caught", (bug, plan, checker) => {
  expect(play(3.5, plan, {}, [bug]).violated).toContain(checker);
});
