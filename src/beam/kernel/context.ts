/**
 * `Context`: the system calls available to code running inside a process.
 *
 * While a generator runs, the results of its calls are recorded. When it is replayed, calls with a result return the
 * recorded one and calls that only have an effect are skipped. Code must therefore get *all* its input from the context or
 * from messages.
 *
 * Times are virtual microseconds. Names and semantics are Erlang's unless stated otherwise.
 */

import type { Code, Mfa } from "./code.ts";
import type { Limits } from "./limits.ts";
import type { ObservationLog } from "./observations.ts";
import type { AliasMode } from "./process.ts";
import type { ProcessInfoItem } from "./process-info.ts";
import type { TagForm } from "./reply-tag.ts";
import type { Heir } from "./table.ts";
import type { TableKey } from "./table-key.ts";
import type { Address, Pid, Ref, RemoteName, Term } from "./term.ts";

export interface SpawnOptions {
  readonly link?: boolean;
  readonly monitor?: boolean;
  /** Text that names the process in views, e.g. the child id. */
  readonly label?: string;
  readonly limits?: Limits | undefined;
  /** Virtual time each handled message takes; the node's default otherwise. */
  readonly costUs?: number | undefined;
  /** Whether the spawning process can read the new one's effects, as its own item `traced_effects` of `processInfo`. */
  readonly isTraced?: boolean;
}

export type RegisteredName = {
  readonly name: string;
  readonly pid: Pid;
  /** Such as `gen_server`; null for a process that runs a plain function, or is still starting. */
  readonly loop: string | null;
  readonly module: string | null;
};

export interface TableOptions {
  /** Who may write: only the owner, or every process of the node. Everybody may read. */
  readonly access?: "protected" | "public";
  /** The table lasts as long as the node runs. */
  readonly outlivesOwner?: boolean;
}

export interface Context {
  readonly self: Pid;
  /** Index of this node, 0-based; node names are n1, n2 … */
  readonly node: number;
  readonly nodeName: string;
  /** The names of all nodes, by index, in a cluster with Erlang's distribution. */
  readonly clusterNames: readonly string[] | undefined;
  /** How often this node has been started in this run, from 1. */
  readonly nodeIncarnation: number;
  /** For built-in code: the run's seed, for data on which all nodes must agree without messages. A user's stand-in for a context need not have it. */
  readonly seed?: number;
  /** How many handlers the node can run at once. */
  readonly schedulers: number;
  /** The node's modules, for built-in code. */
  readonly code: Code;
  /** The node's monotonic clock, in µs: true virtual time unless the clock drifts. Timers run by it. */
  now(): number;
  /** The node's wall clock in µs: `now` plus its offset. Use it only for timestamps and leases. */
  systemTimeUs(): number;
  /** True when this seeded bug is enabled for the run (teaching, and tests of the checkers). */
  hasDefect(name: string): boolean;
  /** A fact about the world outside the cluster, which an input has set. Undefined until then. */
  condition(name: string): Term;
  /** For built-in code: hands a request to the world's `Distribution`, as a signal from this node to itself. */
  tellDistribution(request: Term): void;

  /** Sends a message. Raises `badarg` for an unregistered local name. A message to a dead process is dropped. */
  send(to: Address, message: Term): void;
  /** Sends the message `["$gen_cast", request]`, stored compactly while in flight. */
  cast(to: Pid | RemoteName, request: Term): void;
  /**
   * Sends `[tag, [self, ref], request]` and monitors the receiver with `ref`, in one signal: the first half of a call.
   * One reply may be sent to `ref` as `[ref, value]`; it ends the monitor. Wait for it with `untilAnswered`.
   * With a `form`, the message has a tag of Elixir's calls in place of `ref`.
   */
  request(to: Pid | RemoteName, tag: string, request: Term, form?: TagForm): Ref;
  /** exit/2: an exit signal to another process, or to oneself. */
  exit(to: Pid, reason: Term): void;
  link(to: Pid): void;
  unlink(to: Pid): void;
  /** `["DOWN", ref, "process", pid or [name, node], reason]` comes exactly once unless demonitored before. */
  monitor(to: Pid | string | RemoteName, options?: { readonly alias?: AliasMode }): Ref;
  /** True when the monitor was still there. `flush` also removes a DOWN already in the mailbox. */
  demonitor(ref: Ref, options?: { readonly flush?: boolean }): boolean;
  /** Sets the trap_exit flag; the previous value. */
  trapExit(value: boolean): boolean;

  /** Starts a process on this node. `mfa` is `[module, function, args]`. */
  spawn(mfa: Mfa, options?: SpawnOptions): Pid;
  spawnMonitor(mfa: Mfa, options?: SpawnOptions): readonly [Pid, Ref];
  /** Raises `badarg` for a process of another node: only a monitor can tell about that. */
  isAlive(pid: Pid): boolean;
  /** The live processes of this node. */
  processes(): readonly Pid[];
  /** process_info/2, with arrays for lists. Undefined unless it is a live process of this node. */
  processInfo(pid: Pid, item: ProcessInfoItem): Term;
  /** Names this process in views. */
  setLabel(label: string): void;
  /** Ancestors of this process, parent first (proc_lib's `$ancestors`). */
  parent(): Pid | undefined;

  /** Raises `badarg` when the name is taken, or the process is dead or has a name. */
  register(name: string, pid: Pid): void;
  unregister(name: string): void;
  whereis(name: string): Pid | undefined;
  /** All names of this node, as `erlang:registered/0` gives them, each with what its process runs. */
  registered(): readonly RegisteredName[];

  /** A unique reference. */
  makeRef(): Ref;
  /** A reference that others can send to, until `unalias`. With `reply`, it ends after one message. */
  alias(options?: { readonly reply?: boolean }): Ref;
  unalias(ref: Ref): boolean;

  /** Delivers `message` after `us`; a name is looked up when the timer fires. Raises `badarg` for a time below 0 or a pid of another node. */
  sendAfter(us: number, to: Pid | string, message: Term): Ref;
  /** As `sendAfter`, delivering `["timeout", ref, message]`. */
  startTimer(us: number, to: Pid | string, message: Term): Ref;
  /** Returns the remaining time, or false if the timer has fired or does not exist. */
  cancelTimer(ref: Ref): number | false;
  readTimer(ref: Ref): number | false;

  /** One uniform 32-bit draw from the stream named `purpose` of this node and incarnation. */
  draw(purpose: string): number;
  /** Uniform integer from `low` to `high`, both included. */
  drawBetween(purpose: string, low: number, high: number): number;

  /** Makes this handler take `us` longer: signals sent from here on leave when the time has passed. */
  spend(us: number): void;
  /** For built-in code: counts work of `us`, which may be a fraction. Only long work delays signals. */
  compute(us: number): void;
  /** For built-in code: how far `compute` has moved the node's clock ahead of `now`, in µs with a fraction. */
  leadUs(): number;

  /** A table owned by this process, deleted with it. False when the name is taken. */
  tableNew(name: string, options?: TableOptions): boolean;
  tableGet(name: string, key: TableKey): Term;
  tableHas(name: string, key: TableKey): boolean;
  tablePut(name: string, key: TableKey, value: Term): void;
  /** Inserts only when the key is absent: one step, no gap between check and insert. */
  tablePutNew(name: string, key: TableKey, value: Term): boolean;
  /** Adds a value to the list in this row, and makes the row with the first one: a duplicate_bag's insert. */
  tableAppend(name: string, key: TableKey, value: Term): void;
  tableDelete(name: string, key: TableKey): boolean;
  tableEntries(name: string): readonly (readonly [TableKey, Term])[];
  tableSize(name: string): number;
  tableExists(name: string): boolean;
  /** Oldest first. */
  tableNames(): readonly string[];
  /** Undefined when there is no such table. */
  tableOwner(name: string): Pid | undefined;
  /** Deletes the whole table. Any process with write access may do so. */
  tableDrop(name: string): void;
  /** Raises `badarg` unless the caller owns the table and `to` is a live process of this node. */
  tableGiveAway(name: string, to: Pid): void;
  /** Names the process that gets the table when its owner exits. Raises `badarg` unless the caller owns it. */
  tableSetHeir(name: string, heir: Heir | undefined): void;

  /**
   * The disk of the node: survives crashes and restarts of the node. A write is durable before any later signal leaves
   * for another node. A record may be `DAMAGED` after a crash (ask `isDamaged`). Writing raises `enospc` on a full disk
   * and `erofs` on one that is read-only (deleting only `erofs`).
   */
  diskGet(key: string): Term;
  diskPut(key: string, value: Term): void;
  diskDelete(key: string): void;
  /** Whether every write of this record is durable. On a slow disk, a crash can undo a write until then. */
  diskIsSynced(key: string): boolean;
  /** Whether a write that is made now becomes durable only later, as on a slow or stuck disk. */
  diskIsDelayed(): boolean;

  /** A domain event for observers: recorded in the trace with its cause, never visible to other processes. */
  emit(event: string, data: Term): void;
  /** Tells observers that a user's action was carried out, or why not. It is neither traced nor hashed. */
  reportOutcome(inputSeq: number, refusal?: string, isSuperseded?: boolean): void;
  /** Leaves a fact for observers that outlives this process and its node. It is neither traced nor hashed. The key `now` is the run's time in µs. */
  observe(log: ObservationLog, key: number | "now", fact: Term): void;
  /** Nodes this node is connected to right now, and a subscription to `["nodeup" | "nodedown", name]` messages. */
  connectedNodes(): readonly number[];
  monitorNodes(on: boolean): void;
}
