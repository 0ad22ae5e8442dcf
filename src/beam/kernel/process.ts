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
  /** Has limits or armed message duplication, which must be checked for every message. */
  limited: 8,
  /** Its code has finished. It exits when the time that it has spent has passed. */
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
  /** Number of suspensions in force, from a user or from back-pressure. */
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
  /** The current receive timeout: its time (Infinity for none) and its sequence in the node's event order. */
  deadlineUs = Number.POSITIVE_INFINITY;
  deadlineSeq = 0;
  /** When its single receive-timeout entry in the timed queue is due; Infinity if it has none. */
  armedUs = Number.POSITIVE_INFINITY;
  armedSeq = 0;
  /** Handles nothing any more and ignores every exit signal but `kill`. */
  isHung = false;
  /** How many of the next messages reach it twice. */
  doubleNext = 0;
  /** Whether its limits were injected as a fault. */
  isPinched = false;
  /** Names of the tables it has made, which end with it. */
  tables: readonly string[] | undefined = undefined;
}

export class Process {
  // The fields that every message touches come first, so that they share a cache line.
  readonly pid: Pid;
  status = 0;
  loop: Loop | undefined = undefined;
  state: Term = undefined;
  frame: Frame | undefined = undefined;
  mailbox: Mailbox | undefined = undefined;
  handled = 0;
  rare: ProcessParts | undefined = undefined;
  links: PidSet = undefined;
  /** Heads of the lists in `watch.ts`: the watches that it owns, and those that others hold on it. */
  firstOwned: Watch | undefined = undefined;
  firstWatcher: Watch | undefined = undefined;
  readonly parent: Pid | undefined;
  /** The function that it was spawned with, and its label. */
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

  /** Suspends the process until its node has released it as many times. */
  suspend(): void {
    this.parts().suspensions++;
    this.status |= STATUS.suspended;
  }

  /** Marks the process to exit with this reason after the turn. */
  end(reason: Term): void {
    this.status |= STATUS.ending;
    if (reason !== "normal") this.parts().exitReason = reason;
  }

  /** Completes a state with the part that the process's loop holds; see `Loop.wholeState`. */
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
  /** Number of suspensions in force. Being hung counts as one. */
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
  /** The targets of its monitors. */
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

// V8 boxes a field in every object if it has only held numbers and one was a double: 12 bytes, and a third object to
// collect. Creating one process with an undefined `spawnedAtUs` keeps that field generic, which avoids the box.
retainShape(new Process(new Pid(0, 0, 0), undefined, undefined as never, undefined as never));
