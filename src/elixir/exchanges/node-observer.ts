/**
 * Follows what console entries, and kills in a session, cause on one node. Like the token of `:seq_trace`, an entry passes from an event to those
 * that it causes: through messages, spawns, exit signals and timers. A process that is woken by anything else leaves the entry.
 *
 * Invariant: it only reads the world, and sees each event of a branch once. A replay is ignored.
 */

import { unwrap } from "#analysis/console/sequence.ts";
import { readTranscript } from "#analysis/console/transcript.ts";
import {
  type Address,
  EVENT_KIND,
  type EventId,
  type EventKind,
  isTagged,
  type Node,
  Pid,
  type Process,
  Ref,
  type RemoteSignal,
  readTagRef,
  SIGNAL,
  type SignalKind,
  type SignalObserver,
  type Term,
  type TraceRecord,
} from "#beam/kernel/index.ts";
import { callbackStateOf, isSupervisor, sameTerm } from "#beam/otp/index.ts";
import { CONSOLE_SERVER, consoleSessionOf, EVALUATOR_LABEL } from "#beam/world/console.ts";
import { programOn } from "../project/print-values.ts";
import { type Exchange, type ExchangeLog, RECORDED_STEPS_MAX, STEPS_MAX, type Step } from "./exchange-log.ts";
import { identify, identifyAfterTurn } from "./identities.ts";
import { watchServerTurn } from "./server-turns.ts";
import { visibleSteps } from "./visible-steps.ts";

/** The records that directly precede an exit which the process's own code did not bring about. */
const FATAL: readonly EventKind[] = [EVENT_KIND.exit_signal, EVENT_KIND.input, EVENT_KIND.limit];

interface Turn {
  readonly process: Process;
  readonly exchange: Exchange | undefined;
  readonly stateBefore: Term;
  readonly readServerTurn: ReturnType<typeof watchServerTurn>;
}

export class NodeObserver implements SignalObserver {
  readonly #node: Node;
  readonly #nodes: readonly Node[];
  /** Gives that of the open branch. */
  readonly #log: () => ExchangeLog;
  /** The serials of the processes that have had no turn since their call. */
  readonly #callers = new Set<number>();
  #turn: Turn | undefined = undefined;

  constructor(node: Node, nodes: readonly Node[], log: () => ExchangeLog) {
    this.#node = node;
    this.#nodes = nodes;
    this.#log = log;
  }

  turnBegan(process: Process): void {
    if (this.#isReplay()) return;
    const { trace } = this.#node;
    this.#readUpTo(trace.seq - 1);
    const record = trace.read(trace.seq) as TraceRecord;
    const exchange = this.#exchangeOfTurn(process, record);
    const stateBefore = exchange && shownState(process);
    const isWatched = stateBefore !== undefined && consoleSessionOf(this.#node) !== undefined;
    const readServerTurn = isWatched ? watchServerTurn(this.#node, process, record) : undefined;
    this.#turn = { process, exchange, stateBefore, readServerTurn };
    if (this.#callers.delete(process.pid.serial))
      exchange?.wakes.push({ ...this.#now(), atUs: this.#node.nowUs, pid: String(process.pid) });
    if (exchange === undefined || record.kind !== EVENT_KIND.message) return;
    if (this.#log().ofEvent(record.cause) === exchange || isTagged(record.payload, "$iex")) return;
    const [kind, term] = unwrap(record.payload);
    const sender = this.#nodes[record.peerNode]?.slots.find((one) => one?.pid.serial === record.peer);
    const from = sender?.pid ?? process.pid;
    this.#add(exchange, { kind: kind === "reply" ? kind : "receive", from, to: process.pid, term });
  }

  sent(signal: SignalKind, address: Address, body: Term): void {
    const exchange = this.#current();
    const content = exchange && contentOf(signal, body);
    const to = exchange && content && this.#receiver(address, exchange);
    if (exchange === undefined || content === undefined || to === undefined) return;
    if (address instanceof Pid && this.#node.names.get(CONSOLE_SERVER) === to) return;
    const [kind, term] = content;
    const caller = kind === "call" || kind === "system" ? (body as readonly Term[])[1] : undefined;
    const ref = Array.isArray(caller) ? readTagRef(caller[1]) : undefined;
    const tag = ref === undefined ? {} : { tag: String(ref) };
    const isPlain =
      kind === "reply" &&
      !(address instanceof Ref) &&
      String(this.#receiver(readTagRef((body as readonly Term[])[0]) as Ref, exchange)) !== String(to);
    const from = this.#node.running.pid;
    if (kind === "call") this.#callers.add(from.serial);
    this.#add(exchange, { kind, from, to, term, ...tag, ...(isPlain && { plainMessage: body }) });
  }

  timerFired(address: Address, term: Term): void {
    const exchange = this.#current();
    const to = exchange && this.#receiver(address, exchange);
    if (exchange && to && this.#node.find(to)) this.#add(exchange, { kind: "timer", from: to, to, term });
  }

  notified({ pid: to, trapExit }: Process, notice: Term): void {
    const exchange = this.#current();
    if (exchange === undefined || !Array.isArray(notice)) return;
    const isLink = notice[0] === "EXIT";
    const exited: Term = notice[isLink ? 1 : 3];
    const from = exited instanceof Pid ? exited : to;
    if (!isLink || trapExit) this.#add(exchange, { kind: "message", from, to, term: notice });
    else if (notice[2] !== "normal") this.#add(exchange, { kind: "exit signal", from, to, term: notice[2] });
  }

  arrived({ kind: signal, from, to: address, body, causeNode: node, causeSeq: seq }: RemoteSignal): void {
    const exchange = this.#log().ofEvent({ node, seq });
    const content = exchange && contentOf(signal, body);
    if (exchange === undefined || content === undefined) return;
    const { steps, arrivals } = exchange;
    if ([...arrivals.values()].some((one) => one.node === node && one.seq === seq)) return;
    const ends = `${from} ${this.#receiver(address, exchange)}`;
    const place = steps.findIndex(
      (step, index) =>
        step.node !== step.to.node &&
        !arrivals.has(index) &&
        step.kind === content[0] &&
        `${step.from} ${step.to}` === ends,
    );
    if (place >= 0) arrivals.set(place, { node, seq, atUs: this.#node.nowUs });
  }

  /** Signals between two processes keep their order, so those that are lost are the last ones. */
  dropped({ kind: signal, from, to: address, body }: RemoteSignal): void {
    const exchange = this.#current();
    const [kind] = contentOf(signal, body) ?? [];
    if (exchange === undefined || kind === undefined || kind === "exit signal") return;
    const ends = `${from} ${this.#receiver(address, exchange)}`;
    const place = exchange.steps.findLastIndex(
      (step, index) =>
        step.kind === kind && `${step.from} ${step.to}` === ends && !exchange.losses.has(index),
    );
    if (place >= 0) exchange.losses.set(place, this.#now());
  }

  spawned(process: Process): void {
    const [exchange, { parent: from, pid: to }] = [this.#current(), process];
    if (exchange === undefined || from === undefined) return;
    this.#add(exchange, { kind: process.isLinkedTo(from) ? "spawn_link" : "spawn", from, to, term: null });
  }

  exited(process: Process, term: Term): void {
    const { pid } = process;
    const exchange = this.#isKilledFromOutside(pid) ? this.#beginKill(process) : this.#current();
    if (exchange !== undefined) this.#add(exchange, { kind: "exit", from: pid, to: pid, term });
  }

  eventEnded(): void {
    if (this.#isReplay()) return;
    const [node, turn] = [this.#node, this.#turn];
    this.#readUpTo(node.trace.seq);
    this.#log().on(node.index).endedSeq = node.trace.seq;
    this.#turn = undefined;
    if (turn?.exchange === undefined || !turn.process.alive) return;
    const { process, exchange, stateBefore, readServerTurn } = turn;
    const [{ pid }, state] = [process, shownState(process)];
    if (state !== undefined && !isSameState(stateBefore, state))
      this.#add(exchange, { kind: "state", from: pid, to: pid, term: [stateBefore, state] });
    if (readServerTurn !== undefined) exchange.serverTurns.push(readServerTurn([stateBefore, state]));
    identifyAfterTurn(exchange, node, process, this.#now());
  }

  #isKilledFromOutside({ serial }: Pid): boolean {
    if (this.#turn !== undefined || consoleSessionOf(this.#node) === undefined) return false;
    const before = this.#node.trace.read(this.#node.trace.seq - 1);
    return before?.kind === EVENT_KIND.input && before.actor === serial && isTagged(before.payload, "exit");
  }

  /** Undefined in a replay. */
  #beginKill(process: Process): Exchange | undefined {
    const [log, now] = [this.#log(), this.#now()];
    if (now.seq <= log.on(now.node).readSeq) return undefined;
    this.#readUpTo(now.seq - 1);
    const kill = { atUs: this.#node.nowUs };
    const exchange = log.begin(`kill ${process.pid}`, process.pid, now, kill);
    log.attribute(now, exchange, 0);
    return exchange;
  }

  #exchangeOfTurn(process: Process, record: TraceRecord): Exchange | undefined {
    const [log, node, { pid, label, name, frame }] = [this.#log(), this.#node, process];
    const { kind, cause, payload } = record;
    if (name === CONSOLE_SERVER) return undefined;
    if (isTagged(payload, "$iex") && record.peer === node.names.get(CONSOLE_SERVER)?.serial) {
      const { lines } = readTranscript(this.#nodes, node);
      const line = lines.findLast((one) => one.kind === "entry" && one.number === payload[2]);
      return line && log.begin(line.id, pid, record);
    }
    const [own, causing] = [log.ofLastTurn(pid.node, pid.serial), log.ofEvent(cause)];
    if (label === EVALUATOR_LABEL || (own !== undefined && String(own.evaluator) === String(pid))) return own;
    if (kind !== EVENT_KIND.message) return process.handled === 1 ? causing : own;
    // A reply may be deferred until something else happens, and then both have caused what follows.
    const isMidway =
      process.isHandling || frame?.waiting?.ref !== undefined || unwrap(payload)[0] === "reply";
    return isMidway && (own?.number ?? 0) > (causing?.number ?? 0) ? own : causing;
  }

  #isReplay(): boolean {
    return this.#node.trace.seq <= this.#log().on(this.#node.index).endedSeq;
  }

  #now(): EventId {
    return { node: this.#node.index, seq: this.#node.trace.seq };
  }

  /** The exchange of the newest record. */
  #current(): Exchange | undefined {
    if (this.#turn !== undefined) return this.#turn.exchange;
    if (this.#isReplay()) return undefined;
    this.#readUpTo(this.#node.trace.seq);
    return this.#log().ofEvent(this.#now());
  }

  #readUpTo(lastSeq: number): void {
    const [log, turn, { trace, index: node }] = [this.#log(), this.#turn, this.#node];
    if (turn !== undefined) log.attribute({ node, seq: lastSeq }, turn.exchange, turn.process.pid.serial);
    log.attribute({ node, seq: trace.oldest() - 1 }, undefined, 0);
    for (let seq = log.on(node).readSeq + 1; seq <= lastSeq; seq++) {
      const record = trace.read(seq);
      const exchange = record && this.#exchangeOfRecord(record);
      log.attribute({ node, seq }, exchange, 0);
    }
  }

  /** An exit at the end of a turn's virtual time names the node's last event as its cause, which may be anybody's. */
  #exchangeOfRecord({ kind, node, seq, actor, cause }: TraceRecord): Exchange | undefined {
    const before = kind === EVENT_KIND.exited ? this.#node.trace.read(seq - 1) : undefined;
    const isOwnExit = kind === EVENT_KIND.exited && !(before?.actor === actor && FATAL.includes(before.kind));
    return isOwnExit ? this.#log().ofLastTurn(node, actor) : this.#log().ofEvent(cause);
  }

  /** After a timeout the alias of a call is gone, and only the call tells whom the reply was for. */
  #receiver(address: Address, { steps }: Exchange): Pid | undefined {
    if (address instanceof Pid) return address;
    if (typeof address === "string") return this.#node.names.get(address);
    const home = this.#nodes[address.node];
    if (!(address instanceof Ref)) return home?.names.get(address.name);
    return home?.watches.get(address)?.owner ?? steps.findLast(({ tag }) => tag === String(address))?.from;
  }

  #add(exchange: Exchange, step: Omit<Step, "node" | "seq" | "atUs" | "program">): void {
    const now = this.#now();
    if (exchange.truncatedAt === undefined && isFull(exchange)) exchange.truncatedAt = now;
    if (exchange.truncatedAt !== undefined) return;
    exchange.steps.push({ ...step, ...now, atUs: this.#node.nowUs, program: programOn(this.#node) });
    for (const pid of [step.from, step.to]) identify(exchange, this.#nodes[pid.node], pid, now);
  }
}

/** Counting the visible steps reads them all, so it is done only now and then. The diagram cuts off the excess. */
function isFull(exchange: Exchange): boolean {
  const { length } = exchange.steps;
  return (
    length >= RECORDED_STEPS_MAX || (length % STEPS_MAX === 0 && visibleSteps(exchange).length >= STEPS_MAX)
  );
}

/** Undefined for the signals that set and remove links and monitors. */
function contentOf(signal: SignalKind, body: Term): readonly [Step["kind"], Term] | undefined {
  if (signal === SIGNAL.cast) return ["cast", body];
  if (signal === SIGNAL.exit) return ["exit signal", (body as readonly Term[])[2]];
  return signal === SIGNAL.message || signal === SIGNAL.request ? unwrap(body) : undefined;
}

/** The states of supervisors and of a Registry's partitions are laid out as the engine needs them, and not as in OTP. */
function shownState(process: Process): Term {
  const server = isSupervisor(process) ? undefined : callbackStateOf(process);
  return server?.module.startsWith("registry") ? undefined : server?.state;
}

/** A term that is too deep to compare counts as changed, because an observer must not stop the run. */
export function isSameState(a: Term, b: Term): boolean {
  try {
    return sameTerm(a, b);
  } catch {
    return false;
  }
}
