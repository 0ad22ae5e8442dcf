/**
 * Values by log index: appended at the end, forgotten at the beginning, and captured in constant time.
 *
 * Invariant: the part of an array that a capture holds never changes. Forgetting, and appending after a restore, copy it.
 */

import type { Memory } from "#beam/world/checkers/memory/memory.ts";

interface CapturedWindow<T> {
  readonly items: T[];
  readonly start: number;
  readonly length: number;
}

export class IndexWindow<T> implements Memory {
  /** The first index that is still known. */
  start: number;
  /** The index of the next value. */
  length: number;
  private items: T[] = [];

  constructor(start = 0) {
    this.start = start;
    this.length = start;
  }

  at(index: number): T | undefined {
    return index >= this.start && index < this.length ? this.items[index - this.start] : undefined;
  }

  push(item: T): void {
    const count = this.length - this.start;
    if (this.items.length > count) this.items = this.items.slice(0, count);
    this.items.push(item);
    this.length++;
  }

  /** The newest value always stays. */
  forgetBefore(index: number): void {
    const start = Math.min(index, this.length - 1);
    if (start <= this.start) return;
    this.items = this.items.slice(start - this.start, this.length - this.start);
    this.start = start;
  }

  capture(): CapturedWindow<T> {
    return { items: this.items, start: this.start, length: this.length };
  }

  restore({ items, start, length }: CapturedWindow<T>): void {
    this.items = items;
    this.start = start;
    this.length = length;
  }
}
