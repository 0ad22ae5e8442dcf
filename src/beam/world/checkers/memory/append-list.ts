/**
 * An append-only list with O(1) capture: a capture is the backing array and its length. Only `restore` shortens the list.
 *
 * Invariant: a captured prefix is never modified. Only a list that spans the whole array appends to it; a restored list that
 * diverges first copies its prefix, so captures of different branches stay independent.
 */

import type { Memory } from "./memory.ts";

interface CapturedList<T> {
  readonly items: T[];
  readonly length: number;
}

export class AppendList<T> implements Memory {
  private items: T[] = [];
  private count = 0;
  /** The number of leading items that a capture may include. */
  private sealed = 0;

  get length(): number {
    return this.count;
  }

  at(index: number): T | undefined {
    return index < this.count ? this.items[index] : undefined;
  }

  push(item: T): void {
    if (this.items.length > this.count) this.items = this.items.slice(0, this.count);
    this.items.push(item);
    this.count++;
  }

  /** Replaces an item. Returns false and changes nothing if a capture may include it. */
  amend(index: number, item: T): boolean {
    if (index >= this.sealed) this.items[index] = item;
    return index >= this.sealed;
  }

  capture(): CapturedList<T> {
    this.sealed = this.count;
    return { items: this.items, length: this.count };
  }

  restore({ items, length }: CapturedList<T>): void {
    this.items = items;
    this.count = length;
    this.sealed = length;
  }
}
