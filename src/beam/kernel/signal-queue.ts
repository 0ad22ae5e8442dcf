/**
 * The arrival queue: all signals sent within a node, FIFO, as a list of blocks.
 *
 * Usually one signal is in flight, held in `front`. A burst goes into new blocks that are written once, read once and
 * dropped, so nothing is copied and the GC tracks few old-to-young references. An entry is five values, with no object of
 * its own.
 *
 * Invariants: signals leave in `push` order; a signal in `front` is older than all those in blocks.
 */

import { Ring } from "../base/index.ts";
import { Rows } from "./rows.ts";
import { SIGNAL, type SignalKind } from "./signal.ts";
import type { Address, Pid, Term } from "./term.ts";

/** A read-only view of the arrival queue, by positions that only increase. */
export interface Waiting {
  readonly firstPlace: number;
  readonly endPlace: number;
  /** kind, to, from, body. */
  cell(place: number, cell: 0 | 1 | 2 | 3): unknown;
}

type Exit = { readonly place: number; readonly notice: Term };

/**
 * An index, by receiver and sender, of the exit/2 signals still in a node's arrival queue, for `is_process_alive`. It is
 * built lazily and scans each queue position once, so sends and queries do not slow down as the queue grows.
 *
 * Invariant: a cache, not part of the node's state. It covers all exits from the head of the queue up to `readTo`.
 */
class ExitsUnderWay {
  private byPair = new Rows<Exit[]>();
  private readTo = 0;
  private lastPlace = -1;

  /** Catches up with the signals sent and handled since the last call. Returns whether an exit signal is queued. */
  update(waiting: Waiting): boolean {
    const { firstPlace, endPlace } = waiting;
    if (this.lastPlace < firstPlace && this.byPair.size > 0) this.byPair = new Rows();
    for (let place = Math.max(this.readTo, firstPlace); place < endPlace; place++) {
      if (waiting.cell(place, 0) !== SIGNAL.exit) continue;
      const pair = [waiting.cell(place, 1), waiting.cell(place, 2)] as Pid[];
      const exit = { place, notice: waiting.cell(place, 3) as Term };
      if (!this.byPair.setNew(pair, [exit])) this.byPair.get(pair)?.push(exit);
      this.lastPlace = place;
    }
    this.readTo = endPlace;
    return this.lastPlace >= firstPlace;
  }

  /** The queued exit notices from one process to another, oldest first. Call `update` first. */
  between(to: Pid, from: Pid, { firstPlace }: Waiting): Term[] {
    return (this.byPair.get([to, from]) ?? []).flatMap(({ place, notice }) =>
      place < firstPlace ? [] : [notice],
    );
  }
}

/** kind, to, from, body, cause sequence. The cause is always an event of this node. */
export const SIGNAL_STRIDE = 5;
const BLOCK_SIGNALS = 128;
const BLOCK = BLOCK_SIGNALS * SIGNAL_STRIDE;
/** Copying this is the quickest way to get an empty block. The spread makes it a packed array rather than a holey one. */
const emptyBlock: readonly unknown[] = [...new Array<unknown>(BLOCK)];
/** `front` is reallocated in this many of every 1,024 events, so that it stays in the GC's young generation with its contents. */
const FRONT_RENEWALS = 8;

class Arrival {
  kind: SignalKind = SIGNAL.message;
  to: Address = "";
  from: Pid | undefined = undefined;
  body: Term = undefined;
  causeSeq = 0;
}

export class SignalQueue implements Waiting {
  length = 0;
  /** False when it is known that no entry is a signal of exit/2. */
  mayHoldExit = false;
  front = new Arrival();
  private inBlocks = 0;
  /** Block and offset of the oldest entry in the blocks. */
  head: unknown[] = emptyBlock.slice();
  private headAt = 0;
  private tail = this.head;
  private tailAt = 0;
  /** Blocks after the head's, oldest first. */
  private readonly next = new Ring<unknown[]>();
  private blocksLeft = 0;
  private readonly exits = new ExitsUnderWay();

  // biome-ignore lint/complexity/useMaxParams: the hot path allocates no options object
  push(kind: SignalKind, to: Address, from: Pid | undefined, body: Term, causeSeq: number): void {
    if (kind === SIGNAL.exit) this.mayHoldExit = true;
    if (this.length++ === 0) {
      if ((causeSeq & 1023) < FRONT_RENEWALS) this.renewFront();
      const { front } = this;
      front.kind = kind;
      front.to = to;
      front.from = from;
      front.body = body;
      front.causeSeq = causeSeq;
      return;
    }
    if (this.tailAt === BLOCK) this.addBlock();
    const { tail, tailAt } = this;
    tail[tailAt] = kind;
    tail[tailAt + 1] = to;
    tail[tailAt + 2] = from;
    tail[tailAt + 3] = body;
    tail[tailAt + 4] = causeSeq;
    this.tailAt = tailAt + SIGNAL_STRIDE;
    this.inBlocks++;
  }

  /** Takes the oldest signal; there must be one. Until the next change it lies in `head` at this place, or, with -1, in `front`. */
  shift(): number {
    if (this.length-- !== this.inBlocks) return -1;
    if (this.headAt === BLOCK) this.leaveBlock();
    const { headAt } = this;
    this.headAt = headAt + SIGNAL_STRIDE;
    this.inBlocks--;
    return headAt;
  }

  /** Bodies of the signals of exit/2 from one process to another, oldest first. */
  exitsBetween(to: Pid, from: Pid): Term[] {
    const { front, exits } = this;
    const isInFront = this.length > this.inBlocks && front.kind === SIGNAL.exit;
    this.mayHoldExit = exits.update(this) || isInFront;
    const later = exits.between(to, from, this);
    return isInFront && front.to === to && front.from === from ? [front.body, ...later] : later;
  }

  get firstPlace(): number {
    return this.blocksLeft * BLOCK_SIGNALS + this.headAt / SIGNAL_STRIDE;
  }

  get endPlace(): number {
    return this.firstPlace + this.inBlocks;
  }

  cell(place: number, cell: number): unknown {
    const after = Math.floor(place / BLOCK_SIGNALS) - this.blocksLeft;
    const block = after === 0 ? this.head : this.next.at(after - 1);
    return block[(place % BLOCK_SIGNALS) * SIGNAL_STRIDE + cell];
  }

  clear(): void {
    while (this.length > 0) this.shift();
  }

  /** All entries, oldest first, flattened. */
  toArray(): unknown[] {
    const { kind, to, from, body, causeSeq } = this.front;
    const first: unknown[] = this.length > this.inBlocks ? [kind, to, from, body, causeSeq] : [];
    const head = this.head.slice(this.headAt, this.headAt + this.inBlocks * SIGNAL_STRIDE);
    const flat = first.concat(head);
    for (const block of this.next.toArray()) flat.push(...block);
    flat.length = this.length * SIGNAL_STRIDE;
    return flat;
  }

  /** Replaces the content by flattened entries as `toArray` gives them. */
  load(flat: readonly unknown[]): void {
    this.clear();
    for (let i = 0; i < flat.length; i += SIGNAL_STRIDE) {
      this.push(
        flat[i] as SignalKind,
        flat[i + 1] as Address,
        flat[i + 2] as Pid | undefined,
        flat[i + 3] as Term,
        flat[i + 4] as number,
      );
    }
  }

  private renewFront(): void {
    this.front = new Arrival();
  }

  private addBlock(): void {
    this.tail = emptyBlock.slice();
    this.tailAt = 0;
    this.next.push(this.tail);
  }

  private leaveBlock(): void {
    this.head = this.next.shift();
    this.blocksLeft++;
    this.headAt = 0;
  }
}
