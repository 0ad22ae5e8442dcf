/** What a lab consists of, and what its callbacks are given. docs/writing-labs.md is the guide. */

import type { Result } from "#beam/base/index.ts";
import type { Blocking, Mfa, Module, Term } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { Budget, CheckInfo, LabInfo, StageInfo } from "./results.ts";

// biome-ignore lint/suspicious/noExplicitAny: only the lab's author knows the shape of its own data
export type LabData = any;

/** The nodes and settings of one stage. */
export interface Layout {
  readonly stage: string;
  /** The nodes that run the solution. */
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  /** The last node. It runs the lab's services and ends the run. */
  readonly labNode: string;
  readonly durationMs: number;
  /** The stage's `config` and `parameters` together. */
  readonly parameters: Readonly<Record<string, LabData>>;
}

export interface Random {
  /** A whole number; both ends are included. */
  between(low: number, high: number): number;
  /** From 0 up to, but not including, 1. */
  fraction(): number;
  pick<T>(items: readonly T[]): T;
  shuffle<T>(items: readonly T[]): T[];
}

/** An operation that has been invoked. */
export type Pending = { readonly id: string; readonly op: string; readonly key: string };

export type CallError = "timeout" | "noproc" | "nodedown" | "crashed";

/** What every process of a lab can do without waiting. */
export interface LabProcess extends Layout {
  readonly node: string;
  /** The node's place in `clients`, or -1. */
  readonly index: number;
  readonly random: Random;
  /**
   * A new stream that depends only on the seed and `name`, so it is the same on every node of the lab and at every call.
   * Use it for secrets, such as who lies.
   */
  shared(name: string): Random;
  nowMs(): number;
  /** Casts to the solution's server on a node. */
  cast(node: string, request: Term): void;
  /**
   * Adds to `history.records`. The history page draws it on the lane of `data.server`, if that is a node. It is red if a
   * cause names its time ("at 40 ms") or one of its fields ("message 302" for `{ message: 302 }`).
   */
  record(name: string, data?: Term): void;
  /** Begins an entry of `history.operations`. Its outcome is unknown until it is completed. */
  invoke(op: string, key: string, value?: Term): Pending;
  complete(pending: Pending, result?: Term): void;
  /** Fails the check `interface` with this sentence. */
  reject(sentence: string): never;
  /** A term as the solution's language writes it. */
  show(term: Term): string;
}

export interface LabClient extends LabProcess {
  sleep(ms: number): Blocking<void>;
  /** Calls the solution's server on a node. A failure may be known at once, so sleep before trying again. */
  call(node: string, request: Term, timeoutMs: number): Blocking<Result<Term, CallError>>;
  /** Calls a service on the lab's node. */
  callService(name: string, request: Term, timeoutMs: number): Blocking<Result<Term, CallError>>;
}

/** What the lab's own agent can do in a callback. */
export interface LabAgentProcess extends Omit<LabProcess, "index" | "shared" | "cast"> {
  /** The names of the solution's agents, in the order of `servers`, where they begin. */
  readonly agents: readonly string[];
  /** Sends to one of them, wherever it runs. A fault can lose the message. */
  send(agent: string, message: Term): void;
}

/** The lab's own agent in a team of the solution's agents. A callback returns the next state, or nothing to keep it. */
export interface LabAgent {
  /** The first state. Default: null. */
  readonly state?: Term;
  /** The interval of `step`. Default: 500. */
  readonly everyMs?: number;
  /** The workload. It begins once the team has joined, after about 0.7 s. */
  step(lab: LabAgentProcess, state: LabData): unknown;
  /** `from` is the name of one of the solution's agents. */
  onMessage(lab: LabAgentProcess, message: LabData, state: LabData, from: string): unknown;
}

export interface LabRecord<Data = LabData> {
  readonly name: string;
  readonly node: string;
  readonly atMs: number;
  readonly data: Data;
}

export interface LabOperation {
  /** The client's node. */
  readonly client: string;
  readonly op: string;
  readonly key: string;
  readonly value: LabData;
  readonly result: LabData;
  readonly callMs: number;
  /** Undefined while the outcome is unknown. */
  readonly returnMs: number | undefined;
}

/** The sequential behaviour of one key. */
export interface KeyModel {
  readonly initial: Term;
  apply(state: LabData, op: string, value: LabData): readonly [result: Term, state: Term];
}

export interface AppliedFault {
  readonly atMs: number;
  readonly kind: string;
  readonly target: string;
  readonly text: string;
}

export interface LabHistory extends Layout {
  readonly nowMs: number;
  /** In order of time. */
  readonly records: readonly LabRecord[];
  named<Data = LabData>(name: string): readonly LabRecord<Data>[];
  /** In order of invocation. */
  readonly operations: readonly LabOperation[];
  /**
   * Checks `operations` key by key. The default model knows `read`, `write`, `append` (both answer "ok") and `cas`. Your
   * own is `{ initial, apply(state, op, value) }`, which returns `[result, state]`. A history that the search cannot
   * decide fails too.
   */
  whyNotLinearizable(model?: KeyModel): string | undefined;
  /** The faults and repairs so far. */
  readonly faults: readonly AppliedFault[];
  /** The time of the last of them, or 0. */
  readonly quietSinceMs: number;
  isUp(node: string): boolean;
  /** The state of the solution's gen_server at the last record until `atMs`. It may explain a failure, but proves nothing. */
  stateOf(node: string, atMs: number): LabData;
  /**
   * The signals that server nodes have sent over the network, with replies, monitors and lost messages. In a lab with an
   * `agent`, this and `peerMessages` are both the number of messages that the solution's agents have sent.
   */
  readonly messages: number;
  /** Those of them that went to another server node. */
  readonly peerMessages: number;
  show(term: Term): string;
}

/** Phrases of a fault plan, without a time. */
export type Fault = string | readonly string[];

/** A message, cast, request or reply that a node has sent to another. Its content is the solution's own business. */
export interface LabMessage {
  readonly from: string;
  readonly to: string;
  /** Undefined if it is lost, or held by a clog. */
  readonly arrivesMs: number | undefined;
}

/** One step of an aimed sequence. Its faults are repaired when it ends, unless the next phase has the same phrase. */
export interface LabPhase {
  /**
   * A restarted node connects after 20 ms, and Elixir drops what is sent without a connection. To keep a node silent but
   * connected, `pause` it.
   */
  readonly fault: Fault;
  /**
   * The longest that it lasts. If it keeps the solution from working, it must be shorter than the progress check allows.
   */
  readonly forMs: number;
  /** Asked after each message and observation; true ends the phase. `sent` has the messages since it began. */
  readonly until?: (history: LabHistory, sent: readonly LabMessage[]) => boolean;
}

export interface LabEpisode {
  readonly atMs: number;
  /** After this long the fault is repaired. Absent: never. */
  readonly forMs?: number;
  /**
   * Phrases of a fault plan, or a function that aims them at what has been observed. `sent` is empty without `onMessage`.
   * While a function's phases run, no other episode's function is asked, so give later ones a `waitMs`.
   *
   * Nodes notice a crash after 50 ms and a cut after 1 s. `cut off n1` also cuts n1 from the clients, whereas
   * `cut the links …` can leave them in reach. `clog n1>n2` holds one direction's messages until the repair. The request
   * of a call can be lost or delayed, but only casts, plain messages and replies are duplicated or reordered.
   */
  readonly fault:
    | Fault
    | ((history: LabHistory, sent: readonly LabMessage[]) => Fault | readonly LabPhase[] | undefined);
  /** While the function returns undefined, it is asked again after each observation, for this long. */
  readonly waitMs?: number;
  /**
   * It is also asked right after each step in which a node has sent messages, and gets them as `sent`, each with `from`,
   * `to` and `arrivesMs`. Their content is not shown, so that the aim fits every solution.
   */
  readonly onMessage?: boolean;
}

export interface FaultPlanner extends Layout {
  readonly random: Random;
  /** A Check runs a stage on consecutive seeds, so `seed % 2` reaches both of two cases, where `random` can miss one. */
  readonly seed: number;
  /** The links among the nodes `a`, or between those and `b`, as in "n1-n2". */
  links(a: readonly string[], b?: readonly string[]): string[];
}

export interface LabService {
  /** "servers" or "clients" gives each such node a copy, whose state is lost with the node. Default: "lab". */
  readonly on?: "lab" | "servers" | "clients";
  readonly state?: Term;
  /**
   * Returns the reply and the next state. `from` is the caller's node. A cast or a plain message has none, and its reply
   * is dropped.
   */
  handle(
    lab: LabProcess,
    request: LabData,
    state: LabData,
    from: string | undefined,
  ): readonly [reply: Term, state: Term];
}

export interface LabCheck extends CheckInfo {
  /** The cause of a failure as one sentence, or undefined. */
  check(history: LabHistory): string | undefined;
  /** What a budget check shows as its measurement: `{ used, allowed }`, in messages. It can stand in place of `check`. */
  usage?(history: LabHistory): Budget;
}

export interface Stage extends StageInfo {
  readonly layout: Layout;
  /** What a solution is told. */
  readonly config: Readonly<Record<string, Term>>;
  readonly faults: ((plan: FaultPlanner) => readonly LabEpisode[]) | undefined;
}

/** A checked definition, with its defaults filled in. */
export interface Lab {
  readonly info: LabInfo;
  readonly stages: readonly Stage[];
  readonly checks: readonly LabCheck[];
  readonly services: Readonly<Record<string, LabService>>;
  /** A lab has either a client or an agent. */
  readonly client: ((lab: LabClient) => Blocking<unknown>) | undefined;
  readonly agent: LabAgent | undefined;
}

/** The conversions between a solution's language and the lab's plain data. */
export interface Conversions {
  readonly fromLab: (term: Term) => Term;
  /** Undefined for a term that is too large. */
  readonly toLab: (term: Term) => Term;
  /** Of a term in the solution's own form. */
  readonly format: (term: Term) => string;
}

/** The code of a solution that runs on the server nodes. */
export interface Solver extends Conversions {
  /** All the code of a node but the lab's own. */
  readonly modules: readonly Module[];
  /** The function that starts and links the top process. `config` is already converted. */
  readonly start: (config: Term) => Mfa;
  /** What the language adds to the scenario. */
  readonly scenario?: Pick<
    Scenario,
    "messages" | "laterProcesses" | "aliases" | "whyNoProcess" | "loadNotes" | "codeThatWasRead"
  >;
}

export interface LabScenario extends Scenario {
  /** The solver's `format`, with which the history shows the solution's messages. */
  readonly formatTerm?: (term: Term) => string;
}

/** A lab and a solution, ready to run. */
export interface LabSession {
  readonly lab: Lab;
  readonly solver: Conversions;
  readonly scenario: Scenario;
}

export const RUNS: CheckInfo = {
  id: "runs",
  kind: "safety",
  title: "The solution starts, keeps running and stays within the simulator's limits.",
};

export const INTERFACE: CheckInfo = {
  id: "interface",
  kind: "safety",
  title: "The solution's messages have the form that the task describes.",
};

export function stageOf({ info, stages }: Lab, id: unknown): Stage {
  const stage = stages.find((one) => one.id === id);
  if (stage !== undefined) return stage;
  throw new Error(`${info.id} has no stage "${id}"; it has ${stages.map((one) => one.id).join(", ")}`);
}

export function nodesOf({ servers, clients, labNode }: Layout): readonly string[] {
  return [...servers, ...clients, labNode];
}

/** The index of a node such as "n2". */
export function indexOfNode(name: string): number {
  if (/^n[1-9]\d*$/.test(name)) return Number(name.slice(1)) - 1;
  const advice = typeof name === "number" ? ". This node's name is ctx.nodeName" : "";
  throw new Error(`a node is named like "n1"; got ${JSON.stringify(name)}${advice}`);
}

export const inUs = (ms: number): number => Math.round(ms * 1_000);

/** `draw` gives 32 random bits. */
export function randomOf(draw: () => number): Random {
  const fraction = (): number => draw() / 2 ** 32;
  const between = (low: number, high: number): number => low + Math.floor(fraction() * (high - low + 1));
  return {
    between,
    fraction,
    pick: (items) => items[between(0, items.length - 1)] as never,
    shuffle: (items) =>
      items
        .map((item) => [draw(), item] as const)
        .sort((a, b) => a[0] - b[0])
        .map(([, item]) => item),
  };
}
