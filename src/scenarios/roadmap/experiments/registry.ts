/** The experiments on the process registry. Each node has its own, so one node is enough. */

import type { DeclaredEvents, EventName, Node } from "#beam/kernel/index.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import { readRegistryStatus } from "#foundation/registry/switching/index.ts";
import { LEGACY_FAULTS, SWITCHABLE_BACKENDS } from "#mabeam/platform/index.ts";
import type { Experiment, ObservedRun } from "../criteria/criterion.ts";
import { named, schedule } from "./observe.ts";

const parameters = { nodes: 1, agentsPerNode: 2, trialEveryTasks: 0 };
const STORM = "at 500 ms: run a lookup storm on n1";
const STORM_OVER_S = 5.7;

function dataOf<Name extends EventName>(observed: ObservedRun, name: Name): readonly DeclaredEvents[Name][] {
  return named(observed, name).map(({ data }) => data);
}

function onlyNode({ run }: ObservedRun): Node {
  return run.world.nodes[0] as Node;
}

function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : (100 * part) / whole;
}

type StormReading = "requests" | "arrived" | "hitRate" | "lookups" | "stale" | "failed";

export const registryStorm: Experiment<StormReading> = {
  id: "registry_storm",
  setup: { parameters, plan: STORM },
  measure(context) {
    const observed = context.open();
    observed.runTo(STORM_OVER_S);
    const {
      requests = 0,
      delegated = 0,
      cacheHits = 0,
      cacheMisses = 0,
    } = readRegistryStatus(onlyNode(observed)) ?? {};
    const [storm] = dataOf(observed, "registry.storm_finished");
    const { lookups = null, stale = null, failed = null, writes = 0 } = storm ?? {};
    return {
      // The storm counts its own requests, which exposes a path that the API does not count either.
      requests: lookups === null ? null : Math.max(requests, lookups + writes),
      arrived: delegated,
      hitRate: percent(cacheHits, Math.max(cacheHits + cacheMisses, lookups ?? 0)),
      lookups,
      stale,
      failed,
    };
  },
};

const SWITCHES = [
  "at 600 ms: set the registry backend to partitioned",
  "at 2900 ms: set the registry backend to table",
];

const SWITCH_S = 4;

/** Asks for each backend that is neither the default nor in the plan, and counts those in the code that never answered. */
function unusedBackends(observed: ObservedRun): number | null {
  const remaining = SWITCHABLE_BACKENDS.slice(1).filter(
    (name) => !SWITCHES.some((line) => line.endsWith(name)),
  );
  for (const [i, name] of remaining.entries()) {
    schedule(observed, `at ${6 + i * SWITCH_S} s: set the registry backend to ${name}`);
    observed.runTo(6 + (i + 1) * SWITCH_S);
  }
  const operations = readRegistryStatus(onlyNode(observed))?.operations;
  if (operations === undefined) return null;
  return Object.entries(operations).filter(([name, count]) => name !== "legacy" && count === 0).length;
}

export const registrySwitch: Experiment<"undone" | "failed" | "lost" | "compared" | "switchMs" | "unused"> = {
  id: "registry_switch",
  setup: { parameters, plan: [STORM, ...SWITCHES, "at 5300 ms: revert the registry backend"].join("\n") },
  measure(context) {
    const observed = context.open();
    observed.runTo(STORM_OVER_S);
    const cutOvers = dataOf(observed, "registry.cut_over");
    const rollbacks = dataOf(observed, "registry.rolled_back");
    const { failed = null, lost = null } = dataOf(observed, "registry.storm_finished")[0] ?? {};
    return {
      undone: Math.abs(SWITCHES.length - cutOvers.length) + Math.abs(1 - rollbacks.length),
      failed,
      lost,
      compared: cutOvers.reduce((sum, { compared = 0 }) => sum + compared, 0),
      switchMs:
        cutOvers.length === 0 ? null : Math.max(...cutOvers.map(({ durationUs = 0 }) => durationUs)) / 1_000,
      unused: unusedBackends(observed),
    };
  },
};

const FAULTS = Object.keys(LEGACY_FAULTS);
/** One round of drills on each backend. */
const ROUNDS_MS = [700, 3_700, 6_300];
const SUSPENDED_MS = 1_400;

export const registryContract: Experiment<"reproduced" | "violations" | "leftBehind" | "blocked"> = {
  id: "registry_contract",
  setup: {
    parameters,
    plan: [
      "at 200 ms: clean up a test namespace on n1",
      "at 300 ms: kill n1:namespace_cleanup",
      ...ROUNDS_MS.flatMap((ms) =>
        FAULTS.map((fault, index) => `at ${ms + 100 * index} ms: reproduce ${fault} on n1`),
      ),
      `at ${SUSPENDED_MS} ms: suspend n1:process_registry for 200 ms`,
      `at ${SUSPENDED_MS + 50} ms: reproduce double_registration on n1`,
      "at 1700 ms: set the registry backend to partitioned",
      "at 4300 ms: set the registry backend to table",
    ].join("\n"),
  },
  measure(context) {
    const observed = context.open({ checks: true });
    const drills = () => dataOf(observed, "registry.drill_finished");
    observed.runTo(SUSPENDED_MS / 1_000);
    const [cleanup] = dataOf(observed, "registry.cleanup_finished");
    const entries = readRegistry(onlyNode(observed))?.entries ?? [];
    const remaining = entries.filter(({ namespace }) => namespace.startsWith("test_")).length;
    const before = drills().length;
    observed.runTo((SUSPENDED_MS + 150) / 1_000);
    const blocked = Number(drills().length === before);
    observed.runTo(7);
    const passed = drills().filter(({ isReproduced }) => !isReproduced).length;
    const violated = observed.run.checks
      .states()
      .filter(
        ({ id, violation, expectedFailure }) =>
          /^registry_|^one_holder$|^dead_hold/.test(id) && (violation ?? expectedFailure),
      );
    return {
      reproduced: ROUNDS_MS.length * FAULTS.length + 1 - passed,
      violations: violated.length,
      leftBehind: cleanup === undefined ? null : remaining - (cleanup["left"] ?? 0),
      blocked,
    };
  },
};
