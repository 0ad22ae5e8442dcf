/**
 * A map stored as a log of its writes, for an unbounded stream of keys; capturing it captures the log. Repeated writes to a
 * key between two captures add one entry. A restore replays the log from the start.
 *
 * Invariants
 * - The newest `KEYS_KEPT` keys, by first write, are always present, and at most twice as many are kept. A checker must
 *   treat a missing key as unknown.
 * - The set of keys depends only on the writes, not on when captures were taken.
 */

import { Rows, type TableKey } from "../../../kernel/index.ts";
import { AppendList } from "./append-list.ts";
import type { Captured, Memory } from "./memory.ts";

export const KEYS_KEPT = 2_048;

export class AppendMap<K extends TableKey, V> implements Memory {
  /** Alternating keys and values. */
  private settings = new AppendList<K | V>();
  /** The position of each key's value in `settings`. */
  private index = new Rows<number>();
  private keyCount = 0;

  get(key: K): V | undefined {
    const at = this.index.get(key);
    return at === undefined ? undefined : (this.settings.at(at) as V);
  }

  has(key: K): boolean {
    return this.index.has(key);
  }

  set(key: K, value: V): void {
    const at = this.index.get(key);
    if (at !== undefined && this.settings.amend(at, value)) return;
    if (at === undefined && this.keyCount === 2 * KEYS_KEPT) this.forgetOldest();
    if (at === undefined) this.keyCount++;
    this.index.set(key, this.settings.length + 1);
    this.settings.push(key);
    this.settings.push(value);
  }

  /** Starts a new list, because captures share the old one. */
  private forgetOldest(): void {
    const entries: [K, V][] = [];
    for (let i = 0; i < this.settings.length; i += 2) {
      const key = this.settings.at(i) as K;
      const value = this.get(key) as V;
      if (this.index.delete(key)) entries.push([key, value]);
    }
    this.settings = new AppendList();
    this.keyCount = 0;
    for (const [key, value] of entries.slice(-KEYS_KEPT)) this.set(key, value);
  }

  capture(): Captured {
    return this.settings.capture();
  }

  restore(captured: Captured): void {
    this.settings.restore(captured as ReturnType<AppendList<K | V>["capture"]>);
    this.index = new Rows();
    this.keyCount = 0;
    for (let i = 0; i < this.settings.length; i += 2) {
      const key = this.settings.at(i) as K;
      if (!this.index.has(key)) this.keyCount++;
      this.index.set(key, i + 1);
    }
  }
}
