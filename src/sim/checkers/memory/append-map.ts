/**
 * A map kept as the list of its settings, for keys that come and stay: capturing it is capturing the list.
 *
 * Setting a key again is allowed and adds to the list, so this is for what is rarely set twice; for few keys with
 * values that change all the time there is `SmallMap`. A restore reads the list again from its beginning, which is a
 * millisecond for ten thousand settings.
 */

import { Rows, type TableKey } from "../../../kernel/index.ts";
import { AppendList } from "./append-list.ts";
import type { Captured, Memory } from "./memory.ts";

export class AppendMap<K extends TableKey, V> implements Memory {
  /** Keys and values in turns. */
  private readonly settings = new AppendList<K | V>();
  private index = new Rows<V>();

  get(key: K): V | undefined {
    return this.index.get(key);
  }

  has(key: K): boolean {
    return this.index.has(key);
  }

  set(key: K, value: V): void {
    this.index.set(key, value);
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
      this.index.set(this.settings.at(i) as K, this.settings.at(i + 1) as V);
    }
  }
}
