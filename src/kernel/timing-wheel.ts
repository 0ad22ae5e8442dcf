/**
 * The timed queue of a node: a hierarchical timing wheel (Varghese and Lauck, 1987), seven levels of 256 slots over whole
 * microseconds. Inserting, cancelling and popping cost the same however much is pending.
 *
 * A level-k slot holds the entries that agree with the cursor in all bytes above byte k and differ in byte k. The cursor
 * is the time of the last pop. It moves only in `pop`, so that looking ahead never loses a later insertion.
 *
 * The newest entry waits outside the wheel until another one comes. Often none does before it is cancelled (a timeout) or due (the
 * end of a handler's work), and then it is never put in.
 *
 * When a time comes, its entries go into the list of those that are due, in canonical order.
 *
 * Invariants
 * - All entries of a lower level are earlier than all of a higher one; in a level, slots are in order of time.
 * - `slotMinUs` of an occupied slot is the time of its earliest entry, or NaN when that has to be looked up.
 */

import { assert } from "../base/index.ts";
import { DueList } from "./due-list.ts";
import { DOUBLES, EntryPool, NEXT, NONE, PREVIOUS, SEQ, SLOT, WORDS } from "./entry-pool.ts";
import { compareTimed, type TimedEntry, type TimedHandle, type TimedQueue } from "./timed-queue.ts";

const LEVELS = 7;
const SLOTS = 256;
/** Times are split in two parts of which each fits into 31 bits: bytes 0–2, and bytes 3–6. */
const LOW_SPAN = 0x100_0000;
/** List of the entries whose time has come. */
const DUE = LEVELS * SLOTS;

export class TimingWheel<T> implements TimedQueue<T> {
  poppedTimeUs = 0;
  poppedSeq = 0;
  poppedHandle = NONE;
  private readonly pool = new EntryPool<T>();
  /** The ends of each slot's list; in an empty slot `last` is NONE. */
  private readonly first = new Int32Array(LEVELS * SLOTS);
  private readonly last = new Int32Array(LEVELS * SLOTS).fill(NONE);
  private readonly slotMinUs = new Float64Array(LEVELS * SLOTS);
  /** One bit per slot that is not empty, eight words per level. */
  private readonly occupied = new Int32Array(LEVELS * (SLOTS / 32));
  /** One bit for each two of those words, unless both are 0. */
  private summary = 0;
  private cursorUs = 0;
  private cursorHigh = 0;
  private cursorLow = 0;
  /** Handles whose time is the cursor's. */
  readonly due = new DueList(this.pool);
  /** The entry that waits outside, or NONE. */
  private newest = NONE;
  private newestUs = Number.POSITIVE_INFINITY;
  /** Earliest time within the wheel, or NaN when it has to be looked up. */
  private nextUs = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.pool.size;
  }

  insert(timeUs: number, order: number, seq: number, item: T): TimedHandle {
    assert(timeUs >= this.cursorUs, "nothing can be due in the past");
    if (this.newest !== NONE) this.admitNewest();
    const row = this.pool.take();
    this.pool.fill(row, timeUs, order, seq, item);
    this.newest = row;
    this.newestUs = timeUs;
    return row;
  }

  itemAt(handle: TimedHandle): T | undefined {
    return this.pool.items[handle];
  }

  timeAt(handle: TimedHandle): number {
    return this.pool.doubles[handle * DOUBLES] as number;
  }

  cancel(handle: TimedHandle): void {
    if (this.pool.items[handle] === undefined) return;
    if (handle === this.newest) this.takeNewest();
    else this.remove(handle);
    this.pool.give(handle);
  }

  peekTime(): number {
    if (Number.isNaN(this.nextUs)) this.nextUs = this.lookUpNext();
    return this.newestUs < this.nextUs ? this.newestUs : this.nextUs;
  }

  pop(): T | undefined {
    const { pool, due } = this;
    if (pool.size === 0) return undefined;
    let row: number;
    if (this.isNewestNext()) {
      this.moveCursor(this.newestUs);
      row = this.takeNewest();
    } else {
      if (this.newest !== NONE) this.admitNewest();
      row = due.isEmpty ? this.advance() : due.take();
      if (due.isEmpty) this.nextUs = Number.NaN;
    }
    const item = pool.items[row] as T;
    this.poppedTimeUs = this.cursorUs;
    this.poppedSeq = pool.doubles[row * DOUBLES + SEQ] as number;
    this.poppedHandle = row;
    pool.give(row);
    return item;
  }

  entries(): TimedEntry<T>[] {
    return this.pool.entries().sort(compareTimed);
  }

  clear(): void {
    this.load([], this.cursorUs);
  }

  load(entries: readonly TimedEntry<T>[], nowUs: number): void {
    const pool = this.pool;
    this.last.fill(NONE);
    this.occupied.fill(0);
    this.summary = 0;
    this.takeNewest();
    this.due.clear();
    this.poppedTimeUs = nowUs;
    this.moveCursor(nowUs);
    pool.reserve(entries.reduce((rows, { handle }) => Math.max(rows, handle + 1), 0));
    for (const { handle, timeUs, order, seq, item } of entries) {
      pool.fill(handle, timeUs, order, seq, item);
      this.place(handle, timeUs);
    }
    pool.collectFree();
    this.nextUs = Number.NaN;
  }

  /** Whether it would be alone in the earliest slot: then the cursor can go there, and nothing else has to move. */
  private isNewestNext(): boolean {
    if (this.newest === NONE || this.newestUs >= this.nextUs || !this.due.isEmpty) return false;
    return this.summary === 0 || this.slotFor(this.newestUs) < this.earliestSlot();
  }

  private takeNewest(): number {
    const row = this.newest;
    this.newest = NONE;
    this.newestUs = Number.POSITIVE_INFINITY;
    return row;
  }

  private admitNewest(): void {
    const timeUs = this.newestUs;
    const row = this.takeNewest();
    if (timeUs < this.nextUs) this.nextUs = timeUs;
    if (timeUs === this.cursorUs && !this.due.isEmpty) {
      this.pool.words[row * WORDS + SLOT] = DUE;
      this.due.insert(row);
    } else this.place(row, timeUs);
  }

  private remove(row: number): void {
    const slot = this.pool.words[row * WORDS + SLOT] as number;
    if (slot === DUE) this.due.cancel(row);
    else this.unlink(row, slot);
    if (this.timeAt(row) === this.nextUs) this.nextUs = Number.NaN;
  }

  private moveCursor(timeUs: number): void {
    this.cursorUs = timeUs;
    this.cursorHigh = (timeUs / LOW_SPAN) | 0;
    this.cursorLow = timeUs & (LOW_SPAN - 1);
  }

  /** Appends a row to the slot its time belongs to, seen from the cursor. */
  private place(row: number, timeUs: number): void {
    const slot = this.slotFor(timeUs);
    const pool = this.pool;
    const last = this.last[slot] as number;
    pool.words[row * WORDS + SLOT] = slot;
    pool.words[row * WORDS + PREVIOUS] = last;
    pool.words[row * WORDS + NEXT] = NONE;
    this.last[slot] = row;
    if (last === NONE) {
      this.first[slot] = row;
      this.occupied[slot >> 5] = (this.occupied[slot >> 5] as number) | (1 << (slot & 31));
      this.summary |= 1 << (slot >> 6);
      this.slotMinUs[slot] = timeUs;
    } else {
      pool.words[last * WORDS + NEXT] = row;
      // Comparing with NaN is false: a minimum that has to be looked up stays so.
      if (timeUs < (this.slotMinUs[slot] as number)) this.slotMinUs[slot] = timeUs;
    }
  }

  private slotFor(timeUs: number): number {
    const high = (timeUs / LOW_SPAN) | 0;
    if (high === this.cursorHigh) {
      const low = timeUs & (LOW_SPAN - 1);
      const differing = low ^ this.cursorLow;
      if (differing < 0x100) return low & 0xff;
      if (differing < 0x1_0000) return SLOTS + ((low >> 8) & 0xff);
      return 2 * SLOTS + ((low >> 16) & 0xff);
    }
    const differing = high ^ this.cursorHigh;
    if (differing < 0x100) return 3 * SLOTS + (high & 0xff);
    if (differing < 0x1_0000) return 4 * SLOTS + ((high >> 8) & 0xff);
    if (differing < 0x100_0000) return 5 * SLOTS + ((high >> 16) & 0xff);
    return 6 * SLOTS + ((high >> 24) & 0xff);
  }

  private unlink(row: number, slot: number): void {
    const pool = this.pool;
    const previous = pool.words[row * WORDS + PREVIOUS] as number;
    const next = pool.words[row * WORDS + NEXT] as number;
    if (previous === NONE && next === NONE) {
      this.vacate(slot);
      return;
    }
    if (previous === NONE) this.first[slot] = next;
    else pool.words[previous * WORDS + NEXT] = next;
    if (next === NONE) this.last[slot] = previous;
    else pool.words[next * WORDS + PREVIOUS] = previous;
    if (pool.doubles[row * DOUBLES] === this.slotMinUs[slot] && slot >= SLOTS)
      this.slotMinUs[slot] = Number.NaN;
  }

  private vacate(slot: number): void {
    const { occupied } = this;
    const word = slot >> 5;
    const bits = (occupied[word] as number) & ~(1 << (slot & 31));
    this.last[slot] = NONE;
    occupied[word] = bits;
    if ((bits | (occupied[word ^ 1] as number)) === 0) this.summary &= ~(1 << (slot >> 6));
  }

  /** The earliest occupied slot; there must be one. */
  private earliestSlot(): number {
    const { occupied } = this;
    const pair = lowestBit(this.summary) << 1;
    const word = occupied[pair] === 0 ? pair + 1 : pair;
    return (word << 5) | lowestBit(occupied[word] as number);
  }

  private lookUpNext(): number {
    if (!this.due.isEmpty) return this.cursorUs;
    return this.summary === 0 ? Number.POSITIVE_INFINITY : this.minUsOf(this.earliestSlot());
  }

  private minUsOf(slot: number): number {
    if (Number.isNaN(this.slotMinUs[slot])) this.searchMin(slot);
    return this.slotMinUs[slot] as number;
  }

  private searchMin(slot: number): void {
    const { pool } = this;
    let minUs = Number.POSITIVE_INFINITY;
    for (let row = this.first[slot] as number; row !== NONE; row = pool.words[row * WORDS + NEXT] as number) {
      minUs = Math.min(minUs, this.timeAt(row));
    }
    this.slotMinUs[slot] = minUs;
  }

  /** Moves the cursor to the earliest time, and takes the first entry of that time. Most are alone in their slot. */
  private advance(): number {
    const slot = this.earliestSlot();
    const first = this.first[slot] as number;
    const isAlone = first === this.last[slot];
    this.moveCursor(this.minUsOf(slot));
    this.vacate(slot);
    if (isAlone) return first;
    this.cascade(first);
    return this.due.take();
  }

  /** Puts a list of entries where they belong now that the cursor is among them: into `due`, or into lower levels. */
  private cascade(first: number): void {
    const { pool, due, cursorUs } = this;
    due.clear();
    for (let row = first; row !== NONE; ) {
      const after = pool.words[row * WORDS + NEXT] as number;
      const timeUs = this.timeAt(row);
      if (timeUs === cursorUs) {
        pool.words[row * WORDS + SLOT] = DUE;
        due.add(row);
      } else this.place(row, timeUs);
      row = after;
    }
    due.sort();
  }
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}
