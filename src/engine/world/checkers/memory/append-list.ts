/**
 * A list that grows at its end, goes back only by `restore`, and is captured at the price of two fields: a capture is
 * the array itself and how much of it was there.
 *
 * Invariants
 * - What a capture has of an array is only ever added to, and only by a list that has all of it; a list that went
 *   back, and now grows another way, first takes a copy of its part. Captures of different branches stay apart.
 */

import type { Memory } from "./memory.ts";

interface CapturedList<T> {
  readonly items: T[];
  readonly length: number;
}

export class AppendList<T> implements Memory {
  private items: T[] = [];
  private count = 0;
  /** So many items may be part of a capture. */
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

  /** Replaces an item that no capture has seen; false when one may have. */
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
