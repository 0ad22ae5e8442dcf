/**
 * A node's trace: one fixed-size binary record per event, including the event that caused it.
 *
 * An event is identified by (node, sequence); sequences start at 1 and have no gaps. A ring buffer keeps the newest
 * `capacity` records, and rerunning from the seed recovers the rest. Every event enters the running hash whether or not
 * anything reads the records, so observing a run cannot change it.
 *
 * Record layout, 24 bytes: f64 time in µs | head | actor serial | peer serial | cause sequence. From its low bits, the head
 * has 5 bits of kind, 13 of peer node and 13 of cause node. A record's own sequence follows from its position.
 *
 * Invariants
 * - A cause is an earlier event of any node, or a journal input (cause node = INPUT_NODE).
 * - Payloads are references to immutable terms, retained as long as their record.
 * - The position of each of the newest `capacity` events holds its record, or has a head of 0.
 */

import { assert } from "../base/index.ts";
import type { Term } from "./term.ts";

export const EVENT_KIND = {
  boot: 1,
  spawned: 2,
  message: 3,
  resumed: 4,
  timed_out: 5,
  exited: 6,
  exit_signal: 7,
  link: 8,
  unlink: 9,
  monitor: 10,
  demonitor: 11,
  down: 12,
  dropped: 13,
  timer_fired: 14,
  net_sent: 15,
  net_lost: 16,
  node_down: 17,
  node_up: 18,
  limit: 19,
  input: 20,
  emitted: 21,
  finished: 22,
} as const;

export type EventKind = (typeof EVENT_KIND)[keyof typeof EVENT_KIND];

/** The pseudo node index of a cause that is a journal input. */
export const INPUT_NODE = 0xffff;

/** An event's name: node and sequence. `seq` 0 means "no event". */
export interface EventId {
  readonly node: number;
  readonly seq: number;
}

export interface TraceRecord {
  readonly node: number;
  readonly seq: number;
  readonly timeUs: number;
  readonly kind: EventKind;
  /** Serial of the process it happened in; 0 for the node itself. */
  readonly actor: number;
  readonly peerNode: number;
  readonly peer: number;
  readonly cause: EventId | undefined;
  readonly payload: Term;
}

/** The newest records of a trace as they were at one moment. */
export interface TraceTail {
  readonly seq: number;
  /** The words of each record, oldest first. */
  readonly words: Int32Array;
  readonly payloads: readonly Term[];
}

/** Small enough to stay in the processor's cache: a larger ring costs time at every event. */
const DEFAULT_CAPACITY = 1 << 11;
/** Exceeds any trace's capacity. Masking with it bounds the index, so that engines can drop overflow checks. */
const SLOT_MASK = 0xff_ffff;
/** The alias makes `record` shorter, so that it is inlined more often. */
const imul = Math.imul;
const WORDS = 6;
/**
 * Nodes of a world. This is also the mask for a node index in a trace record, where all ones means the journal.
 * @limit Size of a world
 */
const NODE_MASK = 0x1fff;
const PAGE = 1 << 7;
const EMPTY_PAGE: readonly Term[] = [...new Array<Term>(PAGE)];

/** The node that owns a trace and supplies the current time. */
interface Home {
  readonly index: number;
  readonly nowUs: number;
}

export class Trace {
  /** Sequence of the newest event. */
  seq = 0;
  /** Whether payloads are kept. Words always are. */
  recording = true;
  private readonly home: Home;
  private readonly mask: number;
  private readonly words: Int32Array;
  private readonly times: Float64Array;
  /** Payloads in pages, and the page of the next record. */
  private readonly pages: Term[][];
  private page: Term[];
  /** The running hash: two lanes of 31 bits, which engines store unboxed. */
  private laneA = 0;
  private laneB = 0;

  /** `capacity`: records the ring keeps, a power of two of at least 128. */
  constructor(home: Home, capacity = DEFAULT_CAPACITY) {
    assert(
      capacity >= PAGE && capacity <= SLOT_MASK && (capacity & (capacity - 1)) === 0,
      "a trace keeps a power of two records, 128 or more",
    );
    assert(home.index < NODE_MASK, "a world has at most 8,191 nodes");
    this.home = home;
    this.mask = capacity - 1;
    this.words = new Int32Array(capacity * WORDS);
    this.times = new Float64Array(this.words.buffer);
    this.pages = Array.from({ length: capacity / PAGE }, () => EMPTY_PAGE.slice());
    this.page = this.pageOf(0);
  }

  /**
   * Records an event of the present moment and returns its sequence.
   *
   * For given words the step of the hash is invertible, and for given lanes it is so in each word (modulo 2³¹): runs that
   * differ in one word differ in the hash ever after. Integer operations only: every engine computes the same.
   */
  // biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
  record(
    kind: EventKind,
    actor: number,
    peerNode: number,
    peer: number,
    causeNode: number,
    causeSeq: number,
    payload: Term,
  ): number {
    const seq = ++this.seq;
    const { words } = this;
    const { nowUs } = this.home;
    const slot = seq & this.mask & SLOT_MASK;
    const at = slot * WORDS;
    const head = kind | ((peerNode & NODE_MASK) << 5) | ((causeNode & NODE_MASK) << 18);
    this.times[at >> 1] = nowUs;
    words[at + 2] = head;
    words[at + 3] = actor | 0;
    words[at + 4] = peer | 0;
    words[at + 5] = causeSeq | 0;
    const a = imul(imul(this.laneB ^ head, 0x27d4eb2f) ^ actor, 0x2c1b3c6d) ^ nowUs;
    const b = imul(imul(this.laneA ^ peer, 0x165667b1) ^ causeSeq, 0x297a2d39) << 1;
    this.laneB = (b >> 1) ^ (b >>> 17);
    this.laneA = ((imul(a, 0x1b873593) << 1) ^ b) >> 1;
    if (this.recording === true) this.page[slot & (PAGE - 1)] = payload;
    if ((seq & (PAGE - 1)) === PAGE - 1) this.turnPage();
    return seq;
  }

  /** Hash of all events so far. */
  hash(): readonly [number, number] {
    return [this.laneA, this.laneB];
  }

  /**
   * Resets the trace to another moment, with `seq` events that hashed to `hash`. Records up to `knownSeq` are common to both
   * moments and are kept; later ones are dropped.
   */
  resume(seq: number, hash: readonly [number, number], knownSeq = seq): void {
    const [keptFrom, keptTo] = [this.oldest(), Math.min(knownSeq, this.seq)];
    this.seq = seq;
    for (let one = this.oldest(); one <= seq; one++) {
      if (one < keptFrom || one > keptTo) this.words[(one & this.mask) * WORDS + 2] = 0;
    }
    [this.laneA, this.laneB] = hash;
    this.turnPage();
  }

  /** A copy of the newest records that are held, at most `count` of them. */
  tail(count: number): TraceTail {
    const { seq } = this;
    let first = seq;
    while (seq - first < count && this.headOf(first) !== 0) first--;
    const words = new Int32Array((seq - first) * WORDS);
    const payloads: Term[] = [];
    for (let at = first + 1; at <= seq; at++) {
      const slot = at & this.mask;
      words.set(this.words.subarray(slot * WORDS, (slot + 1) * WORDS), payloads.length * WORDS);
      payloads.push(this.pageOf(slot)[slot % PAGE]);
    }
    return { seq, words, payloads };
  }

  /** Restores saved records into a trace that has been resumed at the tail's moment. */
  putBack({ seq, words, payloads }: TraceTail): void {
    assert(seq === this.seq, "a tail belongs to a trace that has been resumed at its moment");
    for (const [i, payload] of payloads.entries()) {
      const slot = (seq - payloads.length + 1 + i) & this.mask;
      this.words.set(words.subarray(i * WORDS, (i + 1) * WORDS), slot * WORDS);
      this.pageOf(slot)[slot % PAGE] = payload;
    }
  }

  /** Replaces the payload of each record after `afterSeq`. Payloads are not hashed. */
  mapPayloads(afterSeq: number, map: (payload: Term) => Term): void {
    for (let seq = Math.max(afterSeq + 1, this.oldest()); seq <= this.seq; seq++) {
      const page = this.pageOf(seq & this.mask);
      page[seq % PAGE] = map(page[seq % PAGE]);
    }
  }

  /** The record of event `seq`, or undefined when the ring no longer holds it. */
  read(seq: number): TraceRecord | undefined {
    const head = this.headOf(seq);
    if (head === 0) return undefined;
    const { words } = this;
    const slot = seq & this.mask;
    const at = slot * WORDS;
    const causeNode = head >> 18 === NODE_MASK ? INPUT_NODE : head >> 18;
    const causeSeq = words[at + 5] as number;
    return {
      node: this.home.index,
      seq,
      timeUs: this.times[at >> 1] as number,
      kind: (head & 31) as EventKind,
      actor: words[at + 3] as number,
      peerNode: (head >> 5) & NODE_MASK,
      peer: words[at + 4] as number,
      cause: causeSeq > 0 ? { node: causeNode, seq: causeSeq } : undefined,
      payload: this.pageOf(slot)[slot % PAGE],
    };
  }

  /** The newest messages that were handled here, and that this process sent or received. Newest first. */
  messagesOf(node: number, serial: number, max: number): TraceRecord[] {
    const found: TraceRecord[] = [];
    for (let seq = this.seq; seq >= this.oldest() && found.length < max; seq--) {
      const head = this.headOf(seq);
      if ((head & 31) !== EVENT_KIND.message) continue;
      const at = (seq & this.mask) * WORDS;
      const isReceiver = node === this.home.index && this.words[at + 3] === serial;
      const isSender = node === ((head >> 5) & NODE_MASK) && this.words[at + 4] === serial;
      if (isReceiver || isSender) found.push(this.read(seq) as TraceRecord);
    }
    return found;
  }

  /** Oldest sequence the ring still holds. */
  oldest(): number {
    return Math.max(1, this.seq - this.mask);
  }

  /** A record's head word, or 0 if the ring does not hold it. */
  private headOf(seq: number): number {
    return seq >= this.oldest() && seq <= this.seq
      ? (this.words[(seq & this.mask) * WORDS + 2] as number)
      : 0;
  }

  private pageOf(slot: number): Term[] {
    return this.pages[Math.floor(slot / PAGE)] as Term[];
  }

  /** Switches to a fresh copy of the next page, because storing young messages in an old page triggers the GC's write barrier. */
  private turnPage(): void {
    const slot = (this.seq + 1) & this.mask;
    this.page = this.pageOf(slot).slice();
    this.pages[Math.floor(slot / PAGE)] = this.page;
  }
}
