/**
 * What a crash of each process does, measured by killing it in a world of its own without random crashes. It is then
 * killed again whenever the tree has settled, until the root supervisor exits.
 */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import { treeModules } from "./processes.ts";
import { processesOf, type Tree } from "./tree.ts";

export interface CrashImpact {
  readonly id: string;
  /** Processes that run again under a new pid after one crash, itself included. */
  readonly restarts: readonly string[];
  /** Processes that one crash ends for good. */
  readonly stops: readonly string[];
  /** Crashes in a row until the outcome. */
  readonly crashes: number;
  /**
   * `application_down`: the root has exited. `not_restarted`: the process is gone and the application goes on.
   * `survives`: the measurement ended first. `not_started`: it did not run to begin with.
   */
  readonly outcome: "application_down" | "not_restarted" | "survives" | "not_started";
}

/** For the repeated crashes of all processes together: about a second. */
const EVENTS_MAX = 2_000_000;
/**
 * Crashes in a row that are counted for a process; fewer in a large tree.
 * @limit Supervision trees
 */
const CRASHES_MAX = 1_000;
const SETTLE_EVENTS_MAX = 50_000;
const QUIET_US = 1_000;

export function measureImpacts(base: Scenario, tree: Tree): readonly CrashImpact[] {
  const modules = treeModules(tree, false);
  const scenario = { ...base, code: () => modules };
  const ids = processesOf(tree).map(({ spec }) => spec.id);
  return ids.map((id) => {
    const world = new World({ scenario, seed: 1, parameters: {}, resources: {}, isLean: true });
    return measureImpact(world, id, ids);
  });
}

/** Runs until nothing happens and no worker is starting, and no longer: restart periods must not pass. Returns the events. */
function settle(world: World): number {
  const node = world.nodes[0] as Node;
  const isStarting = (process: Process | undefined): boolean =>
    process?.name !== undefined && serverStateOf(process) === undefined;
  let events = 0;
  for (let untilUs = world.nowUs; events < SETTLE_EVENTS_MAX;) {
    events += world.runUntil(untilUs, SETTLE_EVENTS_MAX);
    untilUs = world.nextTimeUs();
    const isQuiet = untilUs > world.nowUs + QUIET_US && !node.slots.some(isStarting);
    if (isQuiet || untilUs === Number.POSITIVE_INFINITY) break;
  }
  return events;
}

function measureImpact(world: World, id: string, ids: readonly string[]): CrashImpact {
  const { names } = world.nodes[0] as Node;
  const crash = (): number => {
    world.take({ kind: "kill_process", target: `n1:${id}`, reason: "kill" });
    return settle(world);
  };
  settle(world);
  if (!names.has(id)) return { id, restarts: [], stops: [], crashes: 0, outcome: "not_started" };
  const before = new Map<string, Pid>(names);
  let events = crash();
  const changed = ids.filter((other) => before.has(other) && names.get(other) !== before.get(other));
  const restarts = changed.filter((other) => names.has(other));
  const stops = changed.filter((other) => !names.has(other));
  let crashes = 1;
  for (; names.has(id) && crashes < CRASHES_MAX && events < EVENTS_MAX / ids.length; crashes++)
    events += crash();
  const outcome = names.has(id)
    ? "survives"
    : names.has(ids[0] as string)
      ? "not_restarted"
      : "application_down";
  return { id, restarts, stops, crashes, outcome };
}
