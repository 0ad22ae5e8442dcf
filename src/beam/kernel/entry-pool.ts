/**
 * The pool of timing-wheel entries, held in doubly linked lists. A handle is a row index; unused rows form a free list. A
 * row's numeric fields are contiguous and fill half a cache line, because cache misses dominate with a million rows.
 *
 * Invariant: a row is free, or allocated but not yet filled, or holds an item and is in the list named by its `SLOT`.
 */

import type { TimedEntry } from "./timed-queue.ts";

export const NONE = -1;

/** A row as doubles, `doubles[row * DOUBLES + …]`: its time in µs, then its sequence. */
export const DOUBLES = 4;
export const SEQ = 1;
/** The other half of it as words, `words[row * WORDS + …]`. */
export const WORDS = 8;
export const ORDER = 4;
export const SLOT = 5;
export const NEXT = 6;
export const PREVIOUS = 7;

const FIRST_CAPACITY = 64;

export class EntryPool<T> {
  words = new Int32Array(FIRST_CAPACITY * WORDS);
  doubles = new Float64Array(this.words.buffer);
  /** Undefined in free rows. */
  items: (T | undefined)[] = [];
  private free = NONE;

  /** A free row. */
  take(): number {
    const row = this.free;
    if (row === NONE) return this.add();
    this.free = this.words[row * WORDS + NEXT] as number;
    return row;
  }

  // biome-ignore lint/complexity/useMaxParams: an entry has no object
  fill(row: number, timeUs: number, order: number, seq: number, item: T): void {
    const { doubles } = this;
    doubles[row * DOUBLES] = timeUs;
    doubles[row * DOUBLES + SEQ] = seq;
    this.words[row * WORDS + ORDER] = order | 0;
    this.items[row] = item;
  }

  timeAt(row: number): number {
    return this.doubles[row * DOUBLES] as number;
  }

  give(row: number): void {
    this.items[row] = undefined;
    this.release(row);
  }

  /** As plain data, by row. */
  entries(): TimedEntry<T>[] {
    const { doubles, words } = this;
    const entries: TimedEntry<T>[] = [];
    this.items.forEach((item, row) => {
      if (item === undefined) return;
      const timeUs = doubles[row * DOUBLES] as number;
      const seq = doubles[row * DOUBLES + SEQ] as number;
      entries.push({ handle: row, timeUs, order: words[row * WORDS + ORDER] as number, seq, item });
    });
    return entries;
  }

  /** The free rows, in the order in which they will be allocated. */
  freeRows(): number[] {
    const rows: number[] = [];
    for (let row = this.free; row !== NONE; row = this.words[row * WORDS + NEXT] as number) rows.push(row);
    return rows;
  }

  /** Clears the pool and allocates `rows` rows. `freeRows` become the free list, and the caller fills the others. */
  reset(rows: number, freeRows: readonly number[]): void {
    this.items = [];
    while (this.items.length < rows) this.add();
    this.free = NONE;
    for (const row of freeRows.toReversed()) this.release(row);
  }

  private release(row: number): void {
    this.words[row * WORDS + NEXT] = this.free;
    this.free = row;
  }

  private add(): number {
    const row = this.items.push(undefined) - 1;
    if (row * WORDS === this.words.length) this.grow();
    return row;
  }

  /** Grows fourfold, because memory that is never written costs nothing. */
  private grow(): void {
    const words = new Int32Array(this.words.length * 4);
    words.set(this.words);
    this.words = words;
    this.doubles = new Float64Array(words.buffer);
  }
}
