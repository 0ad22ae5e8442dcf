/**
 * A node's timed queue: a hierarchical timing wheel (Varghese and Lauck, 1987) with seven levels of 256 slots over whole
 * microseconds. Insert, cancel and pop take constant time.
 *
 * The cursor is the time of the last pop. Only `pop` moves it, so peeking never skips a later insertion.
 *
 * The newest entry is held outside the wheel until another is inserted. It is often cancelled (a timeout) or due (the end of
 * a handler's work) before then, and never enters the wheel.
 *
 * When a time is reached, its entries move to the due list in canonical order.
 */

import { assert } from "../base/index.ts";
import { DueList } from "./due-list.ts";
import { DOUBLES, EntryPool, NEXT, NONE, PREVIOUS, SEQ, SLOT, WORDS } from "./entry-pool.ts";
import { compareTimed, type TimedEntry, type TimedHandle, type TimedQueue } from "./timed-queue.ts";

/** The pseudo-slot of entries that are in the due list. */
const DUE = -1;

const LEVELS = 7;
const SLOTS = 256;
/** Offsets within a slot, which is viewed both as four words and as two doubles. */
const FIRST = 0;
const LAST = 1;
const MIN_US = 1;
/** Times are split in two parts of which each fits into 31 bits: bytes 0–2, and bytes 3–6. */
const LOW_SPAN = 0x100_0000;

/**
 * The slots of a timing wheel: lists of rows, and which lists are occupied. A level-k slot holds the entries whose time
 * equals the cursor in all bytes above byte k and differs in byte k.
 *
 * A base class rather than a field, because with a thousand nodes each extra object costs a cache miss.
 *
 * Invariants
 * - All entries of a lower level are earlier than all those of a higher one; within a level, slots are in time order.
 * - `MIN_US` of an occupied slot is the time of its earliest entry, or NaN when it must be recomputed.
 */
abstract class WheelSlots<T> {
  protected readonly pool = new EntryPool<T>();
  /** Per slot, within one cache line: the ends of its list (`LAST` is NONE while it is empty) and its earliest time. */
  private readonly ends = new Int32Array(LEVELS * SLOTS * 4).fill(NONE);
  private readonly times = new Float64Array(this.ends.buffer);
  /** One bit per slot that is not empty, eight words per level. */
  private readonly occupied = new Int32Array(LEVELS * (SLOTS / 32));
  /** One bit per pair of those words, set if either is non-zero. */
  private summary = 0;
  protected cursorUs = 0;
  private cursorHigh = 0;
  private cursorLow = 0;

  protected get isVacant(): boolean {
    return this.summary === 0;
  }

  protected firstOf(slot: number): number {
    return this.ends[4 * slot + FIRST] as number;
  }

  protected vacateAll(): void {
    this.ends.fill(NONE);
    this.occupied.fill(0);
    this.summary = 0;
  }

  protected moveCursor(timeUs: number): void {
    this.cursorUs = timeUs;
    this.cursorHigh = (timeUs / LOW_SPAN) | 0;
    this.cursorLow = timeUs & (LOW_SPAN - 1);
  }

  /** Appends a row to the slot its time belongs to, seen from the cursor. */
  protected place(row: number, timeUs: number): void {
    const slot = this.slotFor(timeUs);
    const pool = this.pool;
    const last = this.ends[4 * slot + LAST] as number;
    pool.words[row * WORDS + SLOT] = slot;
    pool.words[row * WORDS + PREVIOUS] = last;
    pool.words[row * WORDS + NEXT] = NONE;
    this.ends[4 * slot + LAST] = row;
    if (last === NONE) {
      this.ends[4 * slot + FIRST] = row;
      this.occupied[slot >> 5] = (this.occupied[slot >> 5] as number) | (1 << (slot & 31));
      this.summary |= 1 << (slot >> 6);
      this.times[2 * slot + MIN_US] = timeUs;
    } else {
      pool.words[last * WORDS + NEXT] = row;
      // Comparing with NaN is false: a minimum that has to be looked up stays so.
      if (timeUs < (this.times[2 * slot + MIN_US] as number)) this.times[2 * slot + MIN_US] = timeUs;
    }
  }

  protected slotFor(timeUs: number): number {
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

  protected unlink(row: number, slot: number): void {
    const pool = this.pool;
    const previous = pool.words[row * WORDS + PREVIOUS] as number;
    const next = pool.words[row * WORDS + NEXT] as number;
    if (previous === NONE && next === NONE) {
      this.vacate(slot);
      return;
    }
    if (previous === NONE) this.ends[4 * slot + FIRST] = next;
    else pool.words[previous * WORDS + NEXT] = next;
    if (next === NONE) this.ends[4 * slot + LAST] = previous;
    else pool.words[next * WORDS + PREVIOUS] = previous;
    if (pool.timeAt(row) === this.times[2 * slot + MIN_US] && slot >= SLOTS)
      this.times[2 * slot + MIN_US] = Number.NaN;
  }

  protected vacate(slot: number): void {
    const { occupied } = this;
    const word = slot >> 5;
    const bits = (occupied[word] as number) & ~(1 << (slot & 31));
    this.ends[4 * slot + LAST] = NONE;
    occupied[word] = bits;
    if ((bits | (occupied[word ^ 1] as number)) === 0) this.summary &= ~(1 << (slot >> 6));
  }

  /** The earliest occupied slot; there must be one. */
  protected earliestSlot(): number {
    const { occupied } = this;
    const pair = lowestBit(this.summary) << 1;
    const word = occupied[pair] === 0 ? pair + 1 : pair;
    return (word << 5) | lowestBit(occupied[word] as number);
  }

  protected minUsOf(slot: number): number {
    if (Number.isNaN(this.times[2 * slot + MIN_US])) this.searchMin(slot);
    return this.times[2 * slot + MIN_US] as number;
  }

  private searchMin(slot: number): void {
    const { pool } = this;
    let minUs = Number.POSITIVE_INFINITY;
    for (
      let row = this.ends[4 * slot + FIRST] as number;
      row !== NONE;
      row = pool.words[row * WORDS + NEXT] as number
    ) {
      minUs = Math.min(minUs, pool.timeAt(row));
    }
    this.times[2 * slot + MIN_US] = minUs;
  }
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}

export class TimingWheel<T> extends WheelSlots<T> implements TimedQueue<T> {
  size = 0;
  poppedTimeUs = 0;
  poppedSeq = 0;
  poppedHandle = NONE;
  /** Handles whose time is the cursor's. */
  readonly due = new DueList(this.pool);
  /** The newest entry, held outside the wheel (absent if the item is undefined), and the row reserved for it. */
  private newestItem: T | undefined = undefined;
  private newestUs = Number.POSITIVE_INFINITY;
  private newestOrder = 0;
  private newestSeq = 0;
  private spare = this.pool.take();
  /** Earliest time within the wheel, or NaN when it has to be looked up. */
  private nextUs = Number.POSITIVE_INFINITY;

  insert(timeUs: number, order: number, seq: number, item: T): TimedHandle {
    assert(timeUs >= this.cursorUs, "nothing can be due in the past");
    if (this.newestItem !== undefined) this.admitNewest();
    this.newestItem = item;
    this.newestUs = timeUs;
    this.newestOrder = order;
    this.newestSeq = seq;
    this.size++;
    return this.spare;
  }

  itemAt(handle: TimedHandle): T | undefined {
    return handle === this.spare ? this.newestItem : this.pool.items[handle];
  }

  timeAt(handle: TimedHandle): number {
    return handle === this.spare ? this.newestUs : this.pool.timeAt(handle);
  }

  cancel(handle: TimedHandle): void {
    if (this.itemAt(handle) === undefined) return;
    this.size--;
    if (handle === this.spare) this.dropNewest();
    else this.remove(handle);
  }

  peekTime(): number {
    if (Number.isNaN(this.nextUs)) this.nextUs = this.lookUpNext();
    return Math.min(this.newestUs, this.nextUs);
  }

  pop(): T | undefined {
    if (this.size === 0) return undefined;
    this.size--;
    const item = this.isNewestNext() ? this.popNewest() : this.popRow();
    this.poppedTimeUs = this.cursorUs;
    return item;
  }

  entries(): TimedEntry<T>[] {
    const entries = this.pool.entries();
    const { spare: handle, newestUs: timeUs, newestOrder: order, newestSeq: seq, newestItem: item } = this;
    if (item !== undefined) entries.push({ handle, timeUs, order, seq, item });
    return entries.sort(compareTimed);
  }

  spareHandles(): TimedHandle[] {
    return [this.spare, ...this.pool.freeRows()];
  }

  clear(): void {
    this.load([], [0], this.cursorUs);
  }

  load(entries: readonly TimedEntry<T>[], [spare = 0, ...free]: readonly TimedHandle[], nowUs: number): void {
    const newest = entries.find(({ handle }) => handle === spare);
    this.vacateAll();
    this.dropNewest();
    this.due.clear();
    this.poppedTimeUs = nowUs;
    this.moveCursor(nowUs);
    this.pool.reset(entries.length + free.length + (newest === undefined ? 1 : 0), free);
    this.spare = spare;
    for (const { handle, timeUs, order, seq, item } of entries) {
      if (handle === spare) continue;
      this.pool.fill(handle, timeUs, order, seq, item);
      this.place(handle, timeUs);
    }
    if (newest !== undefined) this.insert(newest.timeUs, newest.order, newest.seq, newest.item);
    this.size = entries.length;
    this.nextUs = Number.NaN;
  }

  /** Whether the newest entry would be alone in the earliest slot, so that the cursor can move there without a cascade. */
  private isNewestNext(): boolean {
    if (this.newestItem === undefined || this.newestUs >= this.nextUs || !this.due.isEmpty) return false;
    return this.isVacant || this.slotFor(this.newestUs) < this.earliestSlot();
  }

  private popNewest(): T {
    const item = this.newestItem as T;
    this.moveCursor(this.newestUs);
    this.poppedSeq = this.newestSeq;
    this.poppedHandle = this.spare;
    this.dropNewest();
    return item;
  }

  private popRow(): T {
    const { pool, due } = this;
    if (this.newestItem !== undefined) this.admitNewest();
    const row = due.isEmpty ? this.advance() : due.take();
    if (due.isEmpty) this.nextUs = Number.NaN;
    const item = pool.items[row] as T;
    this.poppedSeq = pool.doubles[row * DOUBLES + SEQ] as number;
    this.poppedHandle = row;
    pool.give(row);
    return item;
  }

  private dropNewest(): void {
    this.newestItem = undefined;
    this.newestUs = Number.POSITIVE_INFINITY;
  }

  private admitNewest(): void {
    const { newestUs: timeUs, spare: row } = this;
    this.pool.fill(row, timeUs, this.newestOrder, this.newestSeq, this.newestItem as T);
    this.spare = this.pool.take();
    this.dropNewest();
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
    if (this.pool.timeAt(row) === this.nextUs) this.nextUs = Number.NaN;
    this.pool.give(row);
  }

  private lookUpNext(): number {
    if (!this.due.isEmpty) return this.cursorUs;
    return this.isVacant ? Number.POSITIVE_INFINITY : this.minUsOf(this.earliestSlot());
  }

  /** Moves the cursor to the earliest time, and takes the first entry of that time. Most are alone in their slot. */
  private advance(): number {
    const slot = this.earliestSlot();
    const first = this.firstOf(slot);
    this.moveCursor(this.minUsOf(slot));
    this.vacate(slot);
    if (this.pool.words[first * WORDS + NEXT] === NONE) return first;
    this.cascade(first);
    return this.due.take();
  }

  /** Redistributes a slot's entries into `due` or lower levels, after the cursor has entered that slot. */
  private cascade(first: number): void {
    const { pool, due, cursorUs } = this;
    due.clear();
    for (let row = first; row !== NONE;) {
      const after = pool.words[row * WORDS + NEXT] as number;
      const timeUs = pool.timeAt(row);
      if (timeUs === cursorUs) {
        pool.words[row * WORDS + SLOT] = DUE;
        due.add(row);
      } else this.place(row, timeUs);
      row = after;
    }
    due.sort();
  }
}
