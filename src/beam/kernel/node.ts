/**
 * One simulated BEAM node: its processes, arrival queue, timed queue and clock.
 *
 * Local signals enter `arrivals`, a single FIFO queue with no delay; a message to an idle process is handled directly from
 * there. A busy, suspended or blocked receiver keeps the message in its mailbox and runs through `ready` when a scheduler is
 * free. Future events are in `inbound` (signals from other nodes) or `later`, both in canonical order.
 *
 * One `step` is one event. Within an instant, a node handles queued arrivals and ready processes, then the next due entry
 * (network before timers before finished work), and repeats.
 *
 * Invariants
 * - Nodes share no state: a node affects others only through `transmit`.
 * - Nothing depends on host time, host randomness, or how many events the caller runs at once.
 */

import { assert, mistake, nodeName, Ring } from "../base/index.ts";
import type { HeldSignal } from "./barrier.ts";
import { type Clock, localTimeUs } from "./clock.ts";
import type { Code, Mfa } from "./code.ts";
import { DirtyProcesses } from "./dirty-processes.ts";
import { Disk } from "./disk.ts";
import { type EffectTrace, traceEvent } from "./effect-trace.ts";
import { Entries } from "./entries.ts";
import type { ArmedFault } from "./fault-points.ts";
import type { Frame } from "./frame.ts";
import { Inbound } from "./inbound.ts";
import type { Later } from "./later.ts";
import { spawnProcess } from "./lifecycle.ts";
import type { NameObserver } from "./name-observer.ts";
import type { NodeOptions } from "./node-options.ts";
import { ObservationStore } from "./observations.ts";
import { type Process, STATUS } from "./process.ts";
import { NodeContext } from "./process-context.ts";
import { REPLAY_BUFFER, type ReplayBuffer } from "./replay-buffer.ts";
import { CAST_TAG, type RemoteSignal, SIGNAL, type SignalKind, type Transmit } from "./signal.ts";
import type { SignalObserver } from "./signal-observer.ts";
import { SignalQueue } from "./signal-queue.ts";
import { stepNode } from "./step.ts";
import { Streams } from "./streams.ts";
import { Tables } from "./tables.ts";
import { type Address, Pid, Ref, type Term } from "./term.ts";
import { type TimedHandle, timedOrder } from "./timed-queue.ts";
import { TimerTable } from "./timer-table.ts";
import type { Timing } from "./timing.ts";
import { TimingWheel } from "./timing-wheel.ts";
import { EVENT_KIND, type EventKind, INPUT_NODE, Trace } from "./trace.ts";
import { Watches } from "./watch.ts";

/** The condition that replaces `Module.clusterNames` once a node has been named at run time. */
export const NODE_NAMES = "$node_names";

export class Node {
  readonly index: number;
  readonly seed: number;
  readonly name: string;
  /** See `Module.nodeName` and `Module.clusterNames`. */
  private readonly soleName: string;
  private readonly firstNames: readonly string[] | undefined;
  /** The running code: `baseCode`, with patched copies of the modules whose callbacks are to fail. */
  code: Code;
  readonly baseCode: Code;
  readonly timing: Timing | undefined;
  readonly handlerCostUs: number;
  readonly schedulers: number;
  readonly defects: ReadonlySet<string>;
  readonly transmit: Transmit;
  readonly trace: Trace;
  readonly streams: Streams;
  readonly entries: Entries;
  readonly context: NodeContext;
  readonly acknowledge: NodeOptions["acknowledge"];
  readonly containsErrors: NodeOptions["containsErrors"];
  /** An observer called for every domain event. It must not modify the node. */
  onEmit: ((event: string, data: Term, seq: number) => void) | undefined = undefined;
  /** An observer called for every `ctx.reportOutcome`. */
  onOutcome: ((inputSeq: number, refusal: string | undefined, isSuperseded?: boolean) => void) | undefined =
    undefined;
  /** An observer called for every new process. It must not modify the node. */
  onSpawn: ((process: Process) => void) | undefined = undefined;
  /** An observer called when a process exits, before it loses its name and links. It must not modify the node. */
  onExit: ((process: Process, reason: Term) => void) | undefined = undefined;
  observations = new ObservationStore();
  nameObserver: NameObserver | undefined = undefined;
  signalObserver: SignalObserver | undefined = undefined;

  nowUs = 0;
  up = false;
  /** The first process; when it ends, the node halts. */
  initPid: Pid | undefined = undefined;
  /** Set when the first process has exited. The node's owner must then take it down. */
  halting = false;
  /** Whether the whole node is frozen, as in a long GC pause. Nothing runs, and arriving signals wait. */
  paused = false;
  /** The node's clock, if it differs from true time. */
  clock: Clock | undefined = undefined;
  /** The factor by which all virtual work on this node is slowed. */
  slowness = 1;
  /** Facts about the world outside the cluster, by name. A crash does not change them. */
  conditions: Readonly<Record<string, Term>> | undefined = undefined;
  /** Signals to other nodes that wait until what was written before them is durable. */
  held: readonly HeldSignal[] = [];
  armedFaults: readonly ArmedFault[] = [];
  /** Modules that run as patched copies, sorted. */
  patched: readonly string[] = [];
  /** Counts of remote signals that were delivered, and that were lost in flight when this node or their sender crashed. */
  delivered = 0;
  lostInCrash = 0;
  incarnation = 0;
  freeSchedulers: number;
  /** When the short work so far ends, with a fraction: see `computing.ts`. */
  computedUntilUs = 0;
  slots: (Process | undefined)[] = [];
  freeSlots: number[] = [];
  processCount = 0;
  serial = 0;
  refSerial = 0;
  laterSeq = 0;
  /** Counts waits: a timeout of an earlier wait must not end a later one. */
  waitSerial = 0;
  names = new Map<string, Pid>();
  readonly watches = new Watches();
  tables = new Tables();
  disk = new Disk();
  connected = new Set<number>();
  nodeWatchers = new Set<Pid>();
  readonly arrivals = new SignalQueue();
  readonly ready = new Ring<Pid>();
  readonly inbound = new Inbound();
  readonly later = new TimingWheel<Later>();
  readonly timers = new TimerTable();

  /** Whether any console of the world has had an entry. For these three fields, see `console-effects.ts`. */
  hasConsole = false;
  /** The console's process whose turn it is, or whose message is being handled. */
  consoleActor: Pid | undefined = undefined;
  isChangedByConsole = false;
  /** Undefined while nothing is traced, so that a turn needs only one comparison. */
  effectTraces: readonly EffectTrace[] | undefined = undefined;

  /** The process that ran, or is running, in the newest event. No other process's state changed in that event. */
  ran: Process | undefined = undefined;
  isRunning = false;
  /** The sequence number of the current event, and the virtual time that the running process has spent in it. */
  currentSeq = 0;
  spentUs = 0;
  /** The newest event in which exit/2 was called: a hint, and no part of the state. */
  exitSentInSeq = 0;
  readonly dirtyProcesses = new DirtyProcesses();
  /** The replay position in the running frame's syscall results; -1 while they are being recorded. */
  replayCursor = -1;
  readonly replayBuffer: ReplayBuffer = REPLAY_BUFFER;

  constructor(options: NodeOptions) {
    assert(Number.isInteger(options.index) && options.index >= 0, "a node's index is a whole number from 0");
    this.index = options.index;
    this.seed = options.seed;
    this.name = options.name ?? nodeName(options.index);
    const modules = [...options.code.values()];
    this.firstNames = modules.find(({ clusterNames }) => clusterNames)?.clusterNames;
    this.soleName = modules.find(({ nodeName }) => nodeName)?.nodeName ?? this.name;
    this.code = options.code;
    this.baseCode = options.code;
    this.timing = modules.find(({ timing }) => timing !== undefined)?.timing;
    this.schedulers = options.schedulers ?? 1;
    this.freeSchedulers = this.schedulers;
    this.handlerCostUs = options.handlerCostUs ?? 0;
    this.defects = options.defects ?? new Set();
    this.transmit = options.transmit ?? (() => undefined);
    this.acknowledge = options.acknowledge;
    this.containsErrors = options.containsErrors;
    this.trace = new Trace(this, options.traceCapacity);
    this.streams = new Streams(options.seed, options.index);
    this.entries = new Entries(options.code);
    this.context = new NodeContext(this);
  }

  get clusterNames(): readonly string[] | undefined {
    return (this.conditions?.[NODE_NAMES] as readonly string[] | undefined) ?? this.firstNames;
  }

  /** As its processes see it. */
  get localName(): string {
    return this.clusterNames?.[this.index] ?? this.soleName;
  }

  /** Whether the node has more processes than fit in the CPU's caches. */
  get isCrowded(): boolean {
    return this.processCount > 50_000;
  }

  /** The process that runs now. */
  get current(): Process | undefined {
    return this.isRunning === true ? this.ran : undefined;
  }

  /** The process that makes a system call. */
  get running(): Process {
    return this.isRunning === true
      ? (this.ran as Process)
      : mistake("a context may only be used by the process that is running");
  }

  /** The frame of the running process; a plain handler has none. */
  get frame(): Frame | undefined {
    return this.isRunning === true ? (this.ran as Process).frame : undefined;
  }

  /** Time of the next event; Infinity when nothing will ever happen by itself. */
  nextTimeUs(): number {
    if (this.paused) return Number.POSITIVE_INFINITY;
    if (this.arrivals.length > 0) return this.nowUs;
    if (this.ready.length > 0 && this.freeSchedulers > 0) return this.nowUs;
    const nextUs = this.inbound.size === 0 ? Number.POSITIVE_INFINITY : this.inbound.nextUs;
    if (nextUs <= this.nowUs) return this.nowUs;
    return this.later.size === 0 ? nextUs : Math.max(this.nowUs, Math.min(nextUs, this.later.peekTime()));
  }

  /** Handles one event. False when there is none. */
  step(): boolean {
    return stepNode(this);
  }

  /** Moves the clock of an idle node forward; the node must have nothing to do before `timeUs`. */
  idleUntil(timeUs: number): void {
    if (timeUs > this.nowUs) this.nowUs = timeUs;
  }

  /** What its clock shows, in µs, `aheadUs` after its present event. */
  localUs(aheadUs: number): number {
    const trueUs = this.nowUs + aheadUs;
    return this.clock === undefined ? trueUs : localTimeUs(this.clock, trueUs);
  }

  condition(name: string): Term {
    const { conditions } = this;
    return conditions !== undefined && Object.hasOwn(conditions, name) ? conditions[name] : undefined;
  }

  /** What its processes call another node. */
  peerName(index: number): string {
    return this.clusterNames?.[index] ?? nodeName(index);
  }

  /** The live process behind a pid of this node. */
  find(pid: Pid): Process | undefined {
    const process = this.slots[pid.slot];
    return process !== undefined && process.pid === pid ? process : undefined;
  }

  /** All live processes, in slot order. */
  processes(): Process[] {
    return this.slots.filter((process) => process !== undefined);
  }

  // biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
  record(
    kind: EventKind,
    actor: Process | undefined,
    peer: Pid | undefined,
    causeNode: number,
    causeSeq: number,
    payload: Term,
  ): number {
    const seq = this.trace.record(
      kind,
      actor === undefined ? 0 : actor.pid.serial,
      peer === undefined ? this.index : peer.node,
      peer === undefined ? 0 : peer.serial,
      causeNode,
      causeSeq,
      payload,
    );
    if (this.effectTraces !== undefined) traceEvent(this, actor, causeNode, causeSeq);
    return seq;
  }

  /** Sends a signal on behalf of the running process, or, when it has spent time, keeps it until that has passed. */
  emit(kind: SignalKind, to: Address, body: Term): void {
    const process = this.running;
    const { currentSeq } = this;
    this.signalObserver?.sent(kind, to, body);
    if (this.spentUs > 0) process.sendLater(kind, to, process.pid, body, currentSeq);
    else if (typeof to === "string" || to.node === this.index)
      this.arrivals.push(kind, to, process.pid, body, currentSeq);
    else this.dispatch(kind, to, process.pid, body, currentSeq);
  }

  /** Routes a signal caused by an event of this node to the local arrival queue or to the network. */
  // biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
  dispatch(kind: SignalKind, to: Address, from: Pid | undefined, body: Term, causeSeq: number): void {
    if (typeof to === "string" || to.node === this.index) this.arrivals.push(kind, to, from, body, causeSeq);
    else if (kind === SIGNAL.cast) this.dispatch(SIGNAL.message, to, from, [CAST_TAG, body], causeSeq);
    else if (this.disk.pending.length === 0) this.sendAway(kind, to, from, body, causeSeq);
    else this.held = [...this.held, { after: this.disk.written, kind, to, from, body, causeSeq }];
  }

  /** Hands a signal to the network, which records its sending. */
  // biome-ignore lint/complexity/useMaxParams: the signal is made once, with the event of its sending as its cause
  sendAway(
    kind: SignalKind,
    to: Exclude<Address, string>,
    from: Pid | undefined,
    body: Term,
    causeSeq: number,
  ): void {
    const { index } = this;
    const peer = to instanceof Pid ? to.serial : 0;
    const seq = this.trace.record(
      EVENT_KIND.net_sent,
      from === undefined ? 0 : from.serial,
      to.node,
      peer,
      index,
      causeSeq,
      body,
    );
    this.transmit(to.node, { kind, to, from, body, causeNode: index, causeSeq: seq });
  }

  /** A signal from another node arrives at `timeUs`; `seq` is the sending node's, which counts up. */
  arrive(timeUs: number, fromNode: number, seq: number, signal: RemoteSignal): void {
    assert(timeUs >= this.nowUs, "no signal arrives in the past of its node");
    this.inbound.add(timeUs, fromNode, seq, signal);
  }

  at(delayUs: number, timedClass: number, item: Later): TimedHandle {
    return this.later.insert(this.nowUs + delayUs, timedOrder(timedClass, this.index), ++this.laterSeq, item);
  }

  newRef(): Ref {
    return new Ref(this.index, ++this.refSerial);
  }

  makeReady(process: Process): void {
    if ((process.status & STATUS.queued) !== 0) return;
    process.status |= STATUS.queued;
    this.ready.push(process.pid);
  }

  /** Starts the node: spawns `mfa` as its first process. `inputSeq` is the journal entry that asked for it, or 0. */
  boot(mfa: Mfa, inputSeq: number): Pid {
    assert(!this.up, `${this.name} is already up`);
    this.up = true;
    this.incarnation++;
    this.currentSeq = this.record(
      EVENT_KIND.boot,
      undefined,
      undefined,
      INPUT_NODE,
      inputSeq,
      this.incarnation,
    );
    this.halting = false;
    this.initPid = spawnProcess(this, mfa, { label: "init" }).pid;
    return this.initPid;
  }
}
