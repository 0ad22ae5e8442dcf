/**
 * An insertion-ordered hash map whose chains run through one array of rows (Close's deterministic hash table). Unlike `Map`,
 * it accepts tuples as keys, and cloning it is two memory copies.
 *
 * Invariants
 * - Row order depends only on insertions and deletions, never on hashes or capacity.
 * - A deleted row has no hash and is in no chain. Its space is reclaimed on the next rehash.
 * - No row is added during iteration.
 */

import { chainOf, hashOfKey, isOwnHash, isSameKey, type TableKey } from "./table-key.ts";

/** Offsets of a row's cells after its key. A row is identified by the index of its key. */
const VALUE = 1;
const HASH = 2;
const NEXT = 3;
const CELLS = 4;
const ROWS_MIN = 4;

export type ReadonlyRows<V> = Omit<Rows<V>, "set" | "setNew" | "delete">;

export class Rows<V> {
  size = 0;
  private cells: unknown[] = new Array(ROWS_MIN * CELLS);
  /** The first row of each chain; the number of chains equals the row capacity. */
  private chains: (number | undefined)[] = new Array(ROWS_MIN);
  /** Where the next row goes. */
  private end = 0;

  get(key: TableKey): V | undefined {
    const row = isOwnHash(key) ? this.firstOf(key) : this.find(key, hashOfKey(key));
    return row < 0 ? undefined : (this.cells[row + VALUE] as V);
  }

  has(key: TableKey): boolean {
    return this.find(key, hashOfKey(key)) >= 0;
  }

  set(key: TableKey, value: V): void {
    const hash = hashOfKey(key);
    const row = this.find(key, hash);
    if (row >= 0) this.cells[row + VALUE] = value;
    else this.insert(key, value, hash);
  }

  /** Inserts only if the key is absent. Returns whether it did. */
  setNew(key: TableKey, value: V): boolean {
    const hash = hashOfKey(key);
    const isNew = this.find(key, hash) < 0;
    if (isNew) this.insert(key, value, hash);
    return isNew;
  }

  /** True when there was such a row. */
  delete(key: TableKey): boolean {
    const hash = hashOfKey(key);
    const row = this.find(key, hash);
    if (row < 0) return false;
    const { cells, chains } = this;
    const chain = chainOf(hash, chains.length);
    let before = chains[chain] as number;
    if (before === row) chains[chain] = cells[row + NEXT] as number;
    else {
      while (cells[before + NEXT] !== row) before = cells[before + NEXT] as number;
      cells[before + NEXT] = cells[row + NEXT];
    }
    cells[row] = cells[row + VALUE] = cells[row + HASH] = undefined;
    this.size--;
    return true;
  }

  keys(): TableKey[] {
    return this.column(0) as TableKey[];
  }

  values(): V[] {
    return this.column(VALUE) as V[];
  }

  *[Symbol.iterator](): Iterator<[TableKey, V]> {
    const { cells } = this;
    for (let row = 0; row < this.end; row += CELLS) {
      if (cells[row + HASH] !== undefined) yield [cells[row] as TableKey, cells[row + VALUE] as V];
    }
  }

  copy(): Rows<V> {
    const copy = new Rows<V>();
    copy.size = this.size;
    copy.cells = this.cells.slice();
    copy.chains = this.chains.slice();
    copy.end = this.end;
    return copy;
  }

  /** The row of a key, or -1. */
  private find(key: TableKey, hash: number): number {
    const row = this.firstOf(hash);
    return row < 0 || hash >= 0 ? row : this.confirm(key, row);
  }

  private firstOf(hash: number): number {
    const { cells, chains } = this;
    let row = chains[chainOf(hash, chains.length)] ?? -1;
    while (row >= 0 && cells[row + HASH] !== hash) row = cells[row + NEXT] as number;
    return row;
  }

  /** Resolves hash collisions: the first row in the chain, from `first` on, that has the key, or -1. */
  private confirm(key: TableKey, first: number): number {
    const { cells } = this;
    let row = first;
    while (row >= 0 && !isSameKey(key, cells[row] as TableKey)) row = cells[row + NEXT] as number;
    return row;
  }

  private insert(key: TableKey, value: V, hash: number): void {
    if (this.end === this.cells.length) this.move();
    this.add(key, value, hash);
    this.size++;
  }

  private add(key: unknown, value: unknown, hash: number): void {
    const { cells, chains, end: row } = this;
    const chain = chainOf(hash, chains.length);
    cells[row] = key;
    cells[row + VALUE] = value;
    cells[row + HASH] = hash;
    cells[row + NEXT] = chains[chain] ?? -1;
    chains[chain] = row;
    this.end = row + CELLS;
  }

  /** Rehashes the live rows into storage with capacity for as many again. */
  private move(): void {
    const { cells } = this;
    let room = ROWS_MIN;
    while (room < 2 * this.size) room *= 2;
    this.cells = new Array(room * CELLS);
    this.chains = new Array(room);
    this.end = 0;
    for (let row = 0; row < cells.length; row += CELLS) {
      if (cells[row + HASH] !== undefined)
        this.add(cells[row], cells[row + VALUE], cells[row + HASH] as number);
    }
  }

  private column(cell: number): unknown[] {
    const { cells, end } = this;
    const column: unknown[] = new Array(this.size);
    for (let row = 0, i = 0; row < end; row += CELLS)
      if (cells[row + HASH] !== undefined) column[i++] = cells[row + cell];
    return column;
  }
}
