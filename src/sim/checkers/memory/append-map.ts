/**
 * A map kept as the list of its settings, for keys that come and stay: capturing it is capturing the list.
 *
 * A key that is set again adds to the list once between two captures. A restore reads the list again from its beginning, which
 * is a millisecond for ten thousand settings.
 */

import { Rows, type TableKey } from "../../../kernel/index.ts";
import { AppendList } from "./append-list.ts";
import type { Captured, Memory } from "./memory.ts";

export class AppendMap<K extends TableKey, V> implements Memory {
  /** Keys and values in turns. */
  private readonly settings = new AppendList<K | V>();
  /** Where the value of a key stands. */
  private index = new Rows<number>();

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
    this.index.set(key, this.settings.length + 1);
    this.settings.push(key);
    this.settings.push(value);
  }

  capture(): Captured {
    return this.settings.capture();
  }

  restore(captured: Captured): void {
    this.settings.restore(captured as ReturnType<AppendList<K | V>["capture"]>);
    this.index = new Rows();
    for (let i = 0; i < this.settings.length; i += 2) {
      this.index.set(this.settings.at(i) as K, i + 1);
    }
  }
}
