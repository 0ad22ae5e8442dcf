/** Public API: invariants over the state of named servers. */

import type { Node } from "../engine/kernel/index.ts";
import { serverStateOf, statemStateOf } from "../engine/otp/index.ts";
import type {
  Checker as EngineChecker,
  RunningChecker,
  WorldView,
} from "../engine/world/checkers/checker.ts";
import { Cell } from "../engine/world/checkers/memory/memory.ts";
import { watch } from "../engine/world/checkers/watch.ts";
import { refuseUnknown } from "./arguments.ts";
import type { Term } from "./processes.ts";

/**
 * A read-only view of all nodes at one moment, for checkers and metrics.
 *
 * @example
 * const total = (cluster: Cluster) => cluster.statesOf<number>("counter").reduce((sum: number, n) => sum + (n ?? 0), 0);
 * const scenario = defineScenario({ id: "demo", nodes: 3, modules: [counter], children: [serverChild(counter, 2)] });
 * (await measureScenario(scenario, { seeds: 1, metrics: { total } })).metrics["total"]?.median; // => 6
 */
export interface Cluster {
  /** Virtual time in microseconds. It never decreases, and no pause or clock fault of a node affects it. */
  readonly nowUs: number;
  /**
   * The state of the server registered under `name` on each node, n1 first; undefined where it is not running.
   * For a state machine it is `{ state, data }`.
   */
  readonly statesOf: <State extends Term = Term>(name: string) => readonly (State | undefined)[];
}

/**
 * An invariant, made by `defineChecker`. Its members other than `id` and `title` are internal.
 *
 * @example
 * const early: Checker = defineChecker({ id: "early", check: ({ nowUs }) => (nowUs > 1e6 ? "late" : undefined) });
 * early.id; // => "early"
 */
export type Checker = EngineChecker;

interface CheckerDefinition<Memory> {
  /** Its name in reports. */
  readonly id: string;
  /** The invariant as a sentence. Default: the id. */
  readonly title?: string;
  /** The value that `memory.value` has when a run begins. */
  readonly memory?: Memory;
  /** Says what is wrong, or returns undefined. To remember something, replace `memory.value`; never mutate it. */
  readonly check: (cluster: Cluster, memory: { value: Memory }) => string | undefined;
}

/**
 * Defines an invariant that is checked after every event. The first violation stops the run.
 * A check that finds none of the servers it asks for is not counted. So a misspelt name shows as `applicable: false` in a
 * run's report, and `findFailingSeed` and `mabeam campaign` fail on it.
 *
 * @example
 * const monotonic = defineChecker({
 *   id: "monotonic",
 *   memory: 0,
 *   check(cluster, highest) {
 *     const count = cluster.statesOf<number>("counter")[0] ?? highest.value;
 *     if (count < highest.value) return `fell from ${highest.value} to ${count}`;
 *     highest.value = count;
 *     return undefined;
 *   },
 * });
 * const children = [serverChild(counter, -1)];
 * const scenario = defineScenario({ id: "demo", modules: [counter], children, checkers: [monotonic] });
 * (await runScenario(scenario)).invariants[0]?.violation; // => "fell from 0 to -1"
 */
export function defineChecker<Memory = undefined>(definition: CheckerDefinition<Memory>): Checker {
  refuseUnknown("defineChecker", definition, ["id", "title", "memory", "check"]);
  const { id, title = id, check } = definition;
  if (typeof id !== "string" || typeof check !== "function")
    throw new Error("defineChecker needs an id and a check function");
  return { id, title, source: "defineChecker", create: (world) => watchCluster(world, definition) };
}

/** Enough to show a misspelling, however many names a check makes up. */
const ABSENT_NAMES_MAX = 5;

function watchCluster<Memory>(world: WorldView, definition: CheckerDefinition<Memory>): RunningChecker {
  const { id, check } = definition;
  const memory = new Cell(definition.memory as Memory);
  const hasReadClock = new Cell(false);
  const hasFoundServer = new Cell(false);
  const absent = new Cell<readonly string[]>([]);
  return watch({
    memory: [memory, hasReadClock, hasFoundServer, absent],
    whyIdle() {
      if (hasFoundServer.value) return undefined;
      const names = absent.value.map((name) => JSON.stringify(name)).join(" or ");
      if (names !== "") return `no node ran a server named ${names}`;
      // The clock alone is enough only for a check that has never asked for a server.
      return hasReadClock.value ? undefined : "its check read neither statesOf nor nowUs";
    },
    look(_node, compared) {
      let hasFound: boolean | undefined;
      const cluster: Cluster = {
        get nowUs() {
          hasReadClock.value = true;
          return world.nowUs;
        },
        statesOf<State extends Term>(name: string) {
          const states = statesOf<State>(world.nodes, name);
          hasFound ||= states.some((state) => state !== undefined);
          if (hasFound) hasFoundServer.value = true;
          else if (absent.value.length < ABSENT_NAMES_MAX && !absent.value.includes(name))
            absent.value = [...absent.value, name];
          return states;
        },
      };
      const problem = check(cluster, memory);
      if (hasFound !== false) compared();
      if (problem === undefined || typeof problem === "string") return problem;
      throw new Error(`the checker ${id} must return a message or undefined; got ${String(problem)}`);
    },
  });
}

export function clusterOf({ nodes, nowUs }: WorldView): Cluster {
  return { nowUs, statesOf: (name) => statesOf(nodes, name) };
}

function statesOf<State extends Term>(nodes: readonly Node[], name: string): readonly (State | undefined)[] {
  return nodes.map((node) => stateOf(node, name) as State | undefined);
}

function stateOf(node: Node, name: string): Term {
  const pid = node.up ? node.names.get(name) : undefined;
  const process = pid === undefined ? undefined : node.find(pid);
  if (process === undefined) return undefined;
  const machine = statemStateOf(process);
  return machine === undefined ? serverStateOf(process)?.state : { state: machine.state, data: machine.data };
}
