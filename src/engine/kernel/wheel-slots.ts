/**
 * The slots of a timing wheel: lists of rows, and which lists are occupied. A level-k slot holds the entries whose time
 * equals the cursor in all bytes above byte k and differs in byte k.
 *
 * Invariants
 * - All entries of a lower level are earlier than all those of a higher one; within a level, slots are in time order.
 * - `MIN_US` of an occupied slot is the time of its earliest entry, or NaN when it must be recomputed.
 */

import { EntryPool, NEXT, NONE, PREVIOUS, SLOT, WORDS } from "./entry-pool.ts";

const LEVELS = 7;
const SLOTS = 256;
/** Offsets within a slot, which is viewed both as four words and as two doubles. */
const FIRST = 0;
const LAST = 1;
const MIN_US = 1;
/** Times are split in two parts of which each fits into 31 bits: bytes 0–2, and bytes 3–6. */
const LOW_SPAN = 0x100_0000;

/** A base class rather than a field, because with a thousand nodes each extra object costs a cache miss. */
export abstract class WheelSlots<T> {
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
