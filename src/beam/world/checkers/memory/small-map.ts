/**
 * A copy-on-write map for a few frequently updated keys. It is copied on the first write after a capture, so only captures
 * retain old values.
 */

import type { Captured, Memory } from "./memory.ts";

export class SmallMap<K, V> implements Memory {
  private rows = new Map<K, V>();
  /** Whether a capture holds the present rows. */
  private isShared = false;

  get(key: K): V | undefined {
    return this.rows.get(key);
  }

  entries(): Iterable<readonly [K, V]> {
    return this.rows.entries();
  }

  set(key: K, value: V): void {
    if (this.isShared) {
      this.rows = new Map(this.rows);
      this.isShared = false;
    }
    this.rows.set(key, value);
  }

  capture(): Captured {
    this.isShared = true;
    return this.rows;
  }

  restore(captured: Captured): void {
    this.rows = captured as Map<K, V>;
    this.isShared = true;
  }
}
