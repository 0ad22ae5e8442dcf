/**
 * A process as data: the name of its code, its state, mailbox, links, monitors and owned resources, and, when it is blocked
 * in a handler, the message being handled and the syscall results so far.
 *
 * A node may have a million processes, so rarely used fields live in the lazily allocated `ProcessParts`.
 *
 * Invariants
 * - `frame.generator` is a cache: `mfa`, `input` and `answers` suffice to rebuild it.
 * - A dead process is not in its node's table; `alive` is false, and only stale pids refer to it.
 */

import { retainShape } from "../base/index.ts";
import { answerTo, type Entry, type Loop, type Mfa, type Receive } from "./code.ts";
import { labelled } from "./entries.ts";
import type { Frame } from "./frame.ts";
import type { Limits } from "./limits.ts";
import { Mailbox } from "./mailbox.ts";
import { countPids, hasPid, listPids, type PidSet, withoutPid, withPid } from "./pid-set.ts";
import type { SignalKind } from "./signal.ts";
import { type Address, Pid, type RemoteName, type Term } from "./term.ts";
import type { Watch } from "./watch.ts";

export type AliasMode = "explicit_unalias" | "reply" | "demonitor" | "reply_demonitor";

/** Bits of `status`. */
export const STATUS = {
  /** Occupies a scheduler until its finish event. */
  busy: 1,
  /** In the node's ready queue. */
  queued: 2,
  suspended: 4,
  /** Has limits, or messages to be doubled, which are looked at with every message. */
  limited: 8,
  /** Its code is over; it ends when the time it has spent has passed. */
  ending: 16,
  dead: 32,
  /** Exit signals reach it as messages. */
  trapping: 256,
} as const;

/** The parts few processes have. */
export class ProcessParts {
  name: string | undefined = undefined;
  limits: Limits | undefined = undefined;
  /** Virtual time a handled message takes, when it is not the node's. */
  costUs: number | undefined = undefined;
  /** Suspended by this many holders (a person, back-pressure). */
  suspensions = 0;
  /** Matches the pending finish event. */
  busySerial = 0;
  busyUs = 0;
  exitReason: Term = "normal";
  /** Signals sent after virtual time was spent; they leave when it has passed. Flattened, see `SIGNAL_STRIDE`. */
  outbox: unknown[] | undefined = undefined;
  /** Senders held back because this mailbox is full. */
  heldSenders: Pid[] | undefined = undefined;
  windowStartUs = 0;
  windowCount = 0;
  /** Receive timeout in force: when, and its place in the node's order. Infinity: none. */
  deadlineUs = Number.POSITIVE_INFINITY;
  deadlineSeq = 0;
  /** When the one entry of its receive timeouts in the node's queue is due; Infinity: it has none. */
  armedUs = Number.POSITIVE_INFINITY;
  armedSeq = 0;
  /** Handles nothing any more and ignores every exit signal but `kill`. */
  isHung = false;
  /** How many of the next messages reach it twice. */
  doubleNext = 0;
  /** Its limits came from outside. */
  isPinched = false;
  /** Names of the tables it has made, which end with it. */
  tables: readonly string[] | undefined = undefined;
}

export class Process {
  // First what every message touches, so that it lies in one line of the processor's cache.
  readonly pid: Pid;
  status = 0;
  loop: Loop | undefined = undefined;
  state: Term = undefined;
  frame: Frame | undefined = undefined;
  mailbox: Mailbox | undefined = undefined;
  handled = 0;
  rare: ProcessParts | undefined = undefined;
  links: PidSet = undefined;
  /** Oldest watch it holds, and oldest that others hold on it: heads of the lists of `watch.ts`. */
  firstOwned: Watch | undefined = undefined;
  firstWatcher: Watch | undefined = undefined;
  readonly parent: Pid | undefined;
  /** What it was spawned with, under its own label. */
  entry: Entry;
  readonly spawnedAtUs: number;

  constructor(pid: Pid, parent: Pid | undefined, entry: Entry, spawnedAtUs: number) {
    this.pid = pid;
    this.parent = parent;
    this.entry = entry;
    this.spawnedAtUs = spawnedAtUs;
  }

  parts(): ProcessParts {
    this.rare ??= new ProcessParts();
    return this.rare;
  }

  /** Keeps it from being run until its node has released it as often. */
  suspend(): void {
    this.parts().suspensions++;
    this.status |= STATUS.suspended;
  }

  /** Its code is over: it ends with this reason after the turn. */
  end(reason: Term): void {
    this.status |= STATUS.ending;
    if (reason !== "normal") this.parts().exitReason = reason;
  }

  /** A state of it, with what its loop stands for. */
  wholeState(state: Term): Term {
    return this.loop?.wholeState?.(state, this.parent) ?? state;
  }

  /** Module, function; the arguments are not kept. */
  get initialCall(): Mfa {
    return [this.entry.module, this.entry.fn, []];
  }
  get label(): string {
    return this.entry.label;
  }
  set label(label: string) {
    this.entry = labelled(this.entry, label);
  }
  get trapExit(): boolean {
    return (this.status & STATUS.trapping) !== 0;
  }
  get name(): string | undefined {
    return this.rare?.name;
  }
  get limits(): Limits | undefined {
    return this.rare?.limits;
  }
  get busyUs(): number {
    return this.rare?.busyUs ?? 0;
  }
  /** Holders that keep it from running; a process that hangs holds itself. */
  get suspensions(): number {
    const { rare } = this;
    return rare === undefined ? 0 : rare.suspensions + (rare.isHung ? 1 : 0);
  }
  get isHung(): boolean {
    return this.rare?.isHung === true;
  }
  get alive(): boolean {
    return (this.status & STATUS.dead) === 0;
  }
  get busy(): boolean {
    return (this.status & STATUS.busy) !== 0;
  }
  get queued(): boolean {
    return (this.status & STATUS.queued) !== 0;
  }
  /** Messages kept until it takes them. Signals still in the node's queue of arrivals do not count. */
  get mailboxLength(): number {
    return this.mailbox?.length ?? 0;
  }
  /** Blocked inside the handling of a message. */
  get isHandling(): boolean {
    return this.frame !== undefined && this.frame.entry === undefined;
  }

  isLinkedTo(pid: Pid): boolean {
    return hasPid(this.links, pid);
  }
  linkTo(pid: Pid): void {
    this.links = withPid(this.links, pid);
  }
  /** True when there was a link. */
  unlinkFrom(pid: Pid): boolean {
    if (!hasPid(this.links, pid)) return false;
    this.links = withoutPid(this.links, pid);
    return true;
  }
  /** Pids it is linked to, oldest link first. */
  linkedPids(): Pid[] {
    return listPids(this.links);
  }
  get linkCount(): number {
    return countPids(this.links);
  }
  /** Monitors and aliases: those it holds and those held on it. */
  get watchCount(): number {
    return this.owned().length + this.watchers().length;
  }
  /** Watches it holds, oldest first. */
  owned(): Watch[] {
    const all: Watch[] = [];
    for (let one = this.firstOwned; one !== undefined; one = one.nextOwned) all.push(one);
    return all;
  }
  /** Watches others hold on it, in order of arrival. */
  watchers(): Watch[] {
    const all: Watch[] = [];
    for (let one = this.firstWatcher; one !== undefined; one = one.nextWatcher) all.push(one);
    return all;
  }
  /** Whom it monitors. */
  monitored(): (Pid | string | RemoteName)[] {
    return this.owned().flatMap(({ target }) => target ?? []);
  }

  // biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
  keep(from: Pid | undefined, body: Term, causeNode: number, causeSeq: number, atUs: number): void {
    this.mailbox ??= new Mailbox();
    this.mailbox.push(from, body, causeNode, causeSeq, atUs);
  }

  /** Keeps a signal until the time that the process has spent has passed. */
  // biome-ignore lint/complexity/useMaxParams: the parts of a signal
  sendLater(kind: SignalKind, to: Address, from: Pid | undefined, body: Term, causeSeq: number): void {
    const parts = this.parts();
    if (parts.outbox === undefined) parts.outbox = [kind, to, from, body, causeSeq];
    else parts.outbox.push(kind, to, from, body, causeSeq);
  }

  /** Index of the first message that `receive` takes, or -1. */
  findMail(receive: Receive): number {
    const { mailbox } = this;
    if (mailbox === undefined || mailbox.length === 0) return -1;
    const { match, ref, tag } = receive;
    if (ref !== undefined) return mailbox.find(answerTo(ref));
    if (tag !== undefined) return mailbox.findTagged(tag);
    return match === undefined ? 0 : mailbox.find(match);
  }

  /** Messages waiting, oldest first. */
  mail(): readonly { readonly from: Pid | undefined; readonly body: Term; readonly atUs: number }[] {
    const { mailbox } = this;
    if (mailbox === undefined) return [];
    return Array.from({ length: mailbox.length }, (_, i) => {
      return { from: mailbox.from(i), body: mailbox.body(i), atUs: mailbox.atUs(i) };
    });
  }
}

// Where a field has only ever held numbers and one was a double, V8 gives it a box in every object: 12 bytes, and a third
// object for the collector. One process born at no time at all keeps `spawnedAtUs` a place for any value.
retainShape(new Process(new Pid(0, 0, 0), undefined, undefined as never, undefined as never));
