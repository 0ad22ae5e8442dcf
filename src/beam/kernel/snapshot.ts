/**
 * Node snapshot and restore. A snapshot shares everything immutable with the running node (terms, messages, code by name,
 * copy-on-write table rows), so it costs a shallow copy of each process.
 *
 * Invariant: restore(snapshot(node)) followed by the same events gives the same hash as an uninterrupted run. Blocked
 * handlers are restored as data and replayed when next needed.
 */

import type { HeldSignal } from "./barrier.ts";
import type { Clock } from "./clock.ts";
import { Disk, type DiskSnapshot } from "./disk.ts";
import { type ArmedFault, patchModules } from "./fault-points.ts";
import { Frame } from "./frame.ts";
import type { Incoming } from "./inbound.ts";
import { InjectedFailures } from "./injected-failures.ts";
import { type Later, TIMER } from "./later.ts";
import { Mailbox } from "./mailbox.ts";
import type { Node } from "./node.ts";
import { ObservationStore, type Observations } from "./observations.ts";
import { copyPids } from "./pid-set.ts";
import { type AliasMode, Process, ProcessParts } from "./process.ts";
import { Rows } from "./rows.ts";
import type { StreamsSnapshot } from "./streams.ts";
import { Table, type TableSnapshot } from "./table.ts";
import { Tables } from "./tables.ts";
import type { Pid, Ref, Term } from "./term.ts";
import type { TimedEntry, TimedHandle } from "./timed-queue.ts";
import type { TimerRow } from "./timer-table.ts";
import { type Watch, watch } from "./watch.ts";

export interface NodeSnapshot {
  readonly counters: Readonly<Record<CounterName, number>>;
  readonly up: boolean;
  readonly paused: boolean;
  readonly hasConsole: boolean;
  readonly isChangedByConsole: boolean;
  readonly effectTraces: Node["effectTraces"];
  readonly initPid: Pid | undefined;
  readonly slots: readonly (Process | undefined)[];
  readonly freeSlots: readonly number[];
  readonly names: ReadonlyMap<string, Pid>;
  readonly watches: WatchesSnapshot;
  readonly tables: readonly TableSnapshot[];
  readonly disk: DiskSnapshot;
  readonly clock: Clock | undefined;
  readonly conditions: Node["conditions"];
  readonly held: readonly HeldSignal[];
  readonly armedFaults: readonly ArmedFault[];
  readonly patched: readonly string[];
  readonly connected: ReadonlySet<number>;
  readonly nodeWatchers: ReadonlySet<Pid>;
  readonly arrivals: readonly unknown[];
  readonly ready: readonly Pid[];
  readonly inbound: readonly Incoming[];
  readonly later: readonly TimedEntry<Later>[];
  readonly spareHandles: readonly TimedHandle[];
  readonly timers: readonly TimerRow[];
  readonly laterFromUs: number;
  readonly streams: StreamsSnapshot;
  readonly hash: readonly [number, number];
  readonly traceSeq: number;
  readonly observations: Observations;
}

/** The containers in a snapshot. All their state is in public or `private` fields, and they can be constructed without arguments. */
export const SNAPSHOT_CLASSES = [Process, ProcessParts, Frame, Mailbox, Rows, InjectedFailures] as const;

const COUNTERS = [
  "nowUs",
  "incarnation",
  "freeSchedulers",
  "computedUntilUs",
  "processCount",
  "serial",
  "refSerial",
  "laterSeq",
  "waitSerial",
  "currentSeq",
  "slowness",
  "delivered",
  "lostInCrash",
] as const;
type CounterName = (typeof COUNTERS)[number];

export function takeSnapshot(node: Node): NodeSnapshot {
  const later = node.later.entries();
  return {
    counters: Object.fromEntries(COUNTERS.map((name) => [name, node[name]])) as Record<CounterName, number>,
    up: node.up,
    paused: node.paused,
    hasConsole: node.hasConsole,
    isChangedByConsole: node.isChangedByConsole,
    effectTraces: node.effectTraces,
    initPid: node.initPid,
    slots: node.slots.map((process) => (process === undefined ? undefined : copyProcess(process))),
    freeSlots: node.freeSlots.slice(),
    names: new Map(node.names),
    watches: captureWatches(node),
    tables: Array.from(node.tables.values(), (table) => table.snapshot()),
    disk: node.disk.snapshot(),
    clock: node.clock,
    conditions: node.conditions,
    held: node.held,
    armedFaults: node.armedFaults,
    patched: node.patched,
    connected: new Set(node.connected),
    nodeWatchers: new Set(node.nodeWatchers),
    arrivals: node.arrivals.toArray(),
    ready: node.ready.toArray(),
    inbound: node.inbound.entries(),
    later,
    spareHandles: node.later.spareHandles(),
    timers: later.flatMap(({ handle, item }) => (item === TIMER ? node.timers.row(handle) : [])),
    laterFromUs: node.later.poppedTimeUs,
    streams: node.streams.snapshot(),
    hash: node.trace.hash(),
    traceSeq: node.trace.seq,
    observations: node.observations.read(),
  };
}

/**
 * Puts the node to the moment of the snapshot; the snapshot stays usable. Records of the trace are kept up to
 * `knownSeq`, the newest event that lies in the past of both the present moment and that of the snapshot.
 */
export function restoreSnapshot(node: Node, snapshot: NodeSnapshot, knownSeq = snapshot.traceSeq): void {
  for (const name of COUNTERS) node[name] = snapshot.counters[name];
  node.up = snapshot.up;
  node.paused = snapshot.paused;
  node.hasConsole = snapshot.hasConsole;
  node.isChangedByConsole = snapshot.isChangedByConsole;
  node.consoleActor = undefined;
  node.effectTraces = snapshot.effectTraces;
  node.initPid = snapshot.initPid;
  node.halting = false;
  node.ran = undefined;
  node.slots = snapshot.slots.map((process) => (process === undefined ? undefined : copyProcess(process)));
  node.freeSlots = snapshot.freeSlots.slice();
  node.names = new Map(snapshot.names);
  node.dirtyProcesses.noteAll();
  putBackWatches(node, snapshot.watches);
  node.tables = new Tables(snapshot.tables.map((table) => new Table(table)));
  node.disk = new Disk(snapshot.disk);
  node.clock = snapshot.clock;
  node.conditions = snapshot.conditions;
  node.held = snapshot.held;
  node.observations = new ObservationStore(snapshot.observations);
  node.armedFaults = snapshot.armedFaults;
  if (node.patched !== snapshot.patched) patchModules(node, snapshot.patched);
  node.connected = new Set(snapshot.connected);
  node.nodeWatchers = new Set(snapshot.nodeWatchers);
  node.arrivals.load(snapshot.arrivals);
  node.ready.load(snapshot.ready);
  node.inbound.load(snapshot.inbound);
  node.later.load(snapshot.later, snapshot.spareHandles, snapshot.laterFromUs);
  node.timers.clear();
  for (const { handle, serial, to, message, causeSeq } of snapshot.timers) {
    node.timers.put(handle, serial, to, message, causeSeq);
  }
  node.streams.restore(snapshot.streams);
  node.trace.resume(snapshot.traceSeq, snapshot.hash, knownSeq);
}

/** A copy without its watches, which are captured by themselves. */
function copyProcess(from: Process): Process {
  const copy = new Process(from.pid, from.parent, from.entry, from.spawnedAtUs);
  copy.status = from.status;
  copy.loop = from.loop;
  copy.state = from.state;
  copy.frame = from.frame?.copy();
  copy.mailbox = from.mailbox?.copy();
  copy.links = copyPids(from.links);
  copy.handled = from.handled;
  copy.rare = from.rare === undefined ? undefined : copyParts(from.rare);
  return copy;
}

function copyParts(from: ProcessParts): ProcessParts {
  const copy = Object.assign(new ProcessParts(), from);
  copy.outbox = from.outbox?.slice();
  copy.heldSenders = from.heldSenders?.slice();
  return copy;
}

// Snapshot and restore of a node's monitors and aliases: their owners, and the order of the monitors on each process.

interface OwnedWatch {
  readonly ref: Ref;
  readonly owner: Pid;
  readonly target: Watch["target"];
  readonly alias: AliasMode | undefined;
}

interface HeldOn {
  readonly watched: Pid;
  readonly ref: Ref;
  readonly owner: Pid;
  readonly object: Term;
}

export interface WatchesSnapshot {
  /** By owner, each owner's oldest first. */
  readonly owned: readonly OwnedWatch[];
  /** By watched process, each in order of arrival. */
  readonly heldOn: readonly HeldOn[];
}

function captureWatches(node: Node): WatchesSnapshot {
  const owned: OwnedWatch[] = [];
  const heldOn: HeldOn[] = [];
  for (const process of node.slots) {
    if (process === undefined) continue;
    for (const { ref, owner, target, alias } of process.owned()) owned.push({ ref, owner, target, alias });
    for (const { ref, owner, object } of process.watchers()) {
      heldOn.push({ watched: process.pid, ref, owner, object });
    }
  }
  return { owned, heldOn };
}

/** Makes the watches of the snapshot anew; the node's processes must be back already. */
function putBackWatches(node: Node, snapshot: WatchesSnapshot): void {
  const { watches } = node;
  watches.clear();
  for (const { ref, owner, target, alias } of snapshot.owned) {
    const process = node.find(owner);
    if (process !== undefined) watches.open(process, ref, target, alias);
  }
  watches.collectFree();
  for (const { watched, ref, owner, object } of snapshot.heldOn) {
    const process = node.find(watched);
    if (process !== undefined) watch(process, watches.get(ref) ?? watches.addForeign(ref, owner), object);
  }
}
