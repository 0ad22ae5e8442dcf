/**
 * The timing-wheel entries that are due now, in canonical order. The list is sorted once when its time is reached; entries
 * added later for the same time are inserted in order.
 */

import { DOUBLES, type EntryPool, ORDER, SEQ, WORDS } from "./entry-pool.ts";

/** Up to this many rows, insertion sort is faster than the built-in `sort`. */
const FEW = 16;

export class DueList {
  private readonly pool: EntryPool<unknown>;
  /** May be longer than the list: its capacity is reused. */
  private readonly rows: number[] = [];
  /** Index of the next row to take. */
  private at = 0;
  private end = 0;
  /** Number of rows that were added out of order. */
  private misplaced = 0;

  constructor(pool: EntryPool<unknown>) {
    this.pool = pool;
  }

  get isEmpty(): boolean {
    return this.at === this.end;
  }

  get length(): number {
    return this.end - this.at;
  }

  /** The row `count` positions after the first. */
  ahead(count: number): number {
    return this.rows[this.at + count] as number;
  }

  /** Takes the first row; the list must not be empty. */
  take(): number {
    return this.rows[this.at++] as number;
  }

  clear(): void {
    this.at = 0;
    this.end = 0;
  }

  /** Adds a row after `clear`, in any order. Call `sort` after the last one. */
  add(row: number): void {
    const { rows, end } = this;
    if (end > 0 && !this.isBefore(rows[end - 1] as number, row)) this.misplaced++;
    rows[this.end++] = row;
  }

  sort(): void {
    if (this.misplaced > 0) this.reorder();
  }

  insert(row: number): void {
    const rows = this.rows;
    let low = this.at;
    let high = this.end;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.isBefore(rows[middle] as number, row)) low = middle + 1;
      else high = middle;
    }
    if (low === this.end) rows[low] = row;
    else {
      rows.length = this.end;
      rows.splice(low, 0, row);
    }
    this.end++;
  }

  cancel(row: number): void {
    this.rows.splice(this.rows.indexOf(row, this.at), 1);
    this.end--;
  }

  private reorder(): void {
    const { rows, end } = this;
    this.misplaced = 0;
    if (end > FEW) {
      rows.length = end;
      rows.sort((a, b) => (this.isBefore(a, b) ? -1 : 1));
      return;
    }
    for (let i = 1; i < end; i++) {
      const row = rows[i] as number;
      let at = i;
      for (; at > 0 && this.isBefore(row, rows[at - 1] as number); at--) rows[at] = rows[at - 1] as number;
      rows[at] = row;
    }
  }

  /** Canonical order of two entries of one time. */
  private isBefore(a: number, b: number): boolean {
    const { words, doubles } = this.pool;
    const byOrder = (words[a * WORDS + ORDER] as number) - (words[b * WORDS + ORDER] as number);
    return (
      byOrder < 0 ||
      (byOrder === 0 && (doubles[a * DOUBLES + SEQ] as number) < (doubles[b * DOUBLES + SEQ] as number))
    );
  }
}
