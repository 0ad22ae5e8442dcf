/** Public API: invariants over the state of processes and nodes, and over emitted events. */

import type { Node, Process } from "#beam/kernel/index.ts";
import { serverModuleOf, serverStateOf, statemStateOf } from "#beam/otp/index.ts";
import type { Checker as EngineChecker, RunningChecker, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { type WatchOptions, watch } from "#beam/world/checkers/watch.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import { AgentStatesCache, agentStatesOf } from "./features/agent-states.ts";
import { CheckerGate } from "./features/checker-gate.ts";
import type { Pid, Term } from "./processes.ts";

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
  readonly statesOf: <State = Term>(name: string) => readonly (State | undefined)[];
  /** The state of a feature's agent behaviour in each running agent that has it, by the agent's name; with `kind`, only in agents of that kind. */
  readonly agentStates: <State = Term>(featureId: string, kind?: string) => Readonly<Record<string, State>>;
  /** The living processes of all nodes, named or not; with `module`, only those that run it. It looks at every process. */
  readonly processes: <State = Term>(module?: string) => readonly ProcessFacts<State>[];
  /** All nodes, n1 first. */
  readonly nodes: () => readonly NodeFacts[];
  /**
   * What `ctx.emit` and `emitAgentEvent` have emitted since the last check, the platform's and OTP's events included, so a
   * checker meets each event once. A metric gets the run's last 4,096.
   */
  readonly events: () => readonly EventFacts[];
}

interface ProcessFacts<State> {
  readonly pid: Pid;
  /** From 0. */
  readonly node: number;
  /** Its registered name. */
  readonly name: string | undefined;
  /** The module of a server, or else that of the function with which it was spawned. */
  readonly module: string;
  /** Undefined unless it is a server or a state machine that has started. */
  readonly state: State | undefined;
  readonly mailboxLength: number;
}

interface NodeFacts {
  readonly name: string;
  readonly status: "up" | "paused" | "down";
  /** How often it has been started, from 1. */
  readonly incarnation: number;
  readonly processCount: number;
}

interface EventFacts {
  readonly name: string;
  /** From 0. */
  readonly node: number;
  readonly atUs: number;
  readonly data: Term;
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
  /** With this or `healthyForMs`, it is checked ten times a second instead of after every event, and only from this virtual time on. */
  readonly fromMs?: number;
  /**
   * It is checked only when, for so long, nothing was injected, no node, link or process was faulty, and each agent of the
   * platform has run exactly once. With this or `fromMs`, a campaign waits for the check in every seed, and fails a seed without it.
   */
  readonly healthyForMs?: number;
  /** Returns undefined or true if the invariant holds, and otherwise false or a message that says what is wrong. To remember something, replace `memory.value`; never mutate it. */
  readonly check: (cluster: Cluster, memory: { value: Memory }) => string | boolean | undefined;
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
  return buildChecker(definition);
}

/** `defineChecker` for a language that knows more about a violation than its message. */
export function buildChecker<Memory>(
  definition: CheckerDefinition<Memory>,
  readFacts?: WatchOptions["factsOf"],
): Checker {
  refuseUnknown("defineChecker", definition, ["id", "title", "memory", "check", "fromMs", "healthyForMs"]);
  const { id, title = id, check } = definition;
  if (typeof id !== "string" || typeof check !== "function")
    throw new Error("defineChecker needs an id and a check function");
  const { fromMs, healthyForMs } = definition;
  for (const [name, ms] of Object.entries({ fromMs, healthyForMs }))
    if (ms !== undefined) wholeNumber(`${id}: ${name}`, ms, 0, WAIT_MS_MAX);
  const waits = (fromMs ?? healthyForMs) !== undefined && {
    waitsFor: { fromUs: 1_000 * (fromMs ?? 0), healthyUs: 1_000 * (healthyForMs ?? 0) },
  };
  return {
    id,
    title,
    source: "defineChecker",
    isOwn: true,
    ...waits,
    create: (world) => watchCluster(world, definition, readFacts),
  };
}

const WAIT_MS_MAX = 3_600_000;

/** Enough to show a misspelling, however many names a check makes up. */
const ABSENT_NAMES_MAX = 5;

function watchCluster<Memory>(
  world: WorldView,
  definition: CheckerDefinition<Memory>,
  readFacts: WatchOptions["factsOf"],
): RunningChecker {
  const { id, check, fromMs, healthyForMs } = definition;
  const gate = (fromMs ?? healthyForMs) === undefined ? undefined : new CheckerGate(world, definition);
  const memory = new Cell(definition.memory as Memory);
  const agentStates = new AgentStatesCache();
  const hasReadWorld = new Cell(false);
  const hasFoundServer = new Cell(false);
  const absent = new Cell<readonly string[]>([]);
  const eventsMet = new Cell(world.emitted?.count ?? 0);
  // Of the check that is running; undefined while it has asked for no server.
  let hasFound: boolean | undefined;
  const asked = <T>(name: string, isPresent: boolean, answer: T): T => {
    hasFound ||= isPresent;
    if (hasFound) hasFoundServer.value = true;
    else if (absent.value.length < ABSENT_NAMES_MAX && !absent.value.includes(name))
      absent.value = [...absent.value, name];
    return answer;
  };
  const read = <T>(answer: T): T => {
    hasReadWorld.value = true;
    return answer;
  };
  const cluster = trackedCluster(world, { asked, read, agentStates, eventsMet });
  return watch({
    memory: [
      memory,
      hasReadWorld,
      hasFoundServer,
      absent,
      eventsMet,
      agentStates.memory,
      ...(gate?.memory ?? []),
    ],
    ...(readFacts && { factsOf: readFacts }),
    isUndecided: () => gate?.whyWaiting() !== undefined,
    whyIdle() {
      const waiting = gate?.whyWaiting();
      if (waiting !== undefined) return waiting;
      if (hasFoundServer.value) return undefined;
      const names = absent.value.map((name) => JSON.stringify(name)).join(" or ");
      if (names !== "") return `no node ran a server named ${names}`;
      // The clock, nodes and events alone are enough only for a check that has never asked for a server.
      return hasReadWorld.value ? undefined : "its check read neither statesOf nor nowUs";
    },
    look(node, compared) {
      agentStates.afterEvent(node);
      if (gate?.isOpen() === false) return undefined;
      hasFound = undefined;
      const problem = check(cluster, memory);
      eventsMet.value = world.emitted?.count ?? 0;
      if (hasFound !== false) compared();
      if (problem === undefined || typeof problem === "string") return problem;
      if (typeof problem === "boolean") return problem ? undefined : "its check returned false";
      throw new Error(
        `the checker ${id} must return a message, a boolean or undefined; got ${String(problem)}`,
      );
    },
  });
}

interface Tracking {
  /** Notes that a check asked for a server of this name, and passes the answer on. */
  readonly asked: <T>(name: string, isPresent: boolean, answer: T) => T;
  /** Notes that a check read something else of the world, and passes the answer on. */
  readonly read: <T>(answer: T) => T;
  readonly agentStates: AgentStatesCache;
  readonly eventsMet: Cell<number>;
}

/** The cluster as a checker sees it. What the checker reads decides whether it has compared anything. */
function trackedCluster(world: WorldView, { asked, read, agentStates, eventsMet }: Tracking): Cluster {
  return {
    get nowUs() {
      return read(world.nowUs);
    },
    statesOf<State>(name: string) {
      const states = statesOf<State>(world.nodes, name);
      return asked(
        name,
        states.some((state) => state !== undefined),
        states,
      );
    },
    agentStates<State>(featureId: string, kind?: string) {
      const { states, count, isTeam } = agentStates.read(world.nodes, featureId, kind);
      // A check of the learning agents may change its answer. A team can be large, so its checks share a frozen one.
      return asked(
        featureId,
        count > 0,
        (isTeam || count === 0 ? states : { ...states }) as Readonly<Record<string, State>>,
      );
    },
    processes<State>(module?: string) {
      const found = processesOf<State>(world.nodes, module);
      return module === undefined ? read(found) : asked(module, found.length > 0, found);
    },
    nodes: () => read(world.nodes.map(factsOf)),
    events: () => read((world.emitted?.since(eventsMet.value) ?? []).map(eventFactsOf)),
  };
}

export function clusterOf({ nodes, nowUs }: WorldView, emitted: WorldView["emitted"]): Cluster {
  return {
    nowUs,
    statesOf: (name) => statesOf(nodes, name),
    agentStates: (featureId, kind) => agentStatesOf(nodes, featureId, kind),
    processes: (module) => processesOf(nodes, module),
    nodes: () => nodes.map(factsOf),
    events: () => (emitted?.since(0) ?? []).map(eventFactsOf),
  };
}

function statesOf<State>(nodes: readonly Node[], name: string): readonly (State | undefined)[] {
  return nodes.map((node) => {
    const pid = node.up ? node.names.get(name) : undefined;
    const process = pid === undefined ? undefined : node.find(pid);
    return (process && stateOf(process)) as State | undefined;
  });
}

function stateOf(process: Process): Term {
  const machine = statemStateOf(process);
  return machine === undefined ? serverStateOf(process)?.state : { state: machine.state, data: machine.data };
}

function processesOf<State>(
  nodes: readonly Node[],
  wanted: string | undefined,
): readonly ProcessFacts<State>[] {
  const found: ProcessFacts<State>[] = [];
  for (const node of nodes)
    for (const process of node.up ? node.slots : []) {
      if (process === undefined) continue;
      const module = serverModuleOf(process) ?? statemStateOf(process)?.module ?? process.initialCall[0];
      if (wanted !== undefined && module !== wanted) continue;
      const { pid, name, mailboxLength } = process;
      found.push({ pid, node: node.index, name, module, state: stateOf(process) as State, mailboxLength });
    }
  return found;
}

function factsOf({ name, up, paused, incarnation, processCount }: Node): NodeFacts {
  return { name, status: up ? (paused ? "paused" : "up") : "down", incarnation, processCount };
}

function eventFactsOf({ name, node, atUs, data }: DomainEvent): EventFacts {
  return { name, node, atUs, data };
}
