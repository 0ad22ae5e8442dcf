/** Knows the line of a user's file on which a value was made, for mistakes that show only after the callback has returned. */

import { isPlainObject } from "./plain-data.ts";

/** The first items of what `started`, `reply`, `noreply` and `stop` make. */
const RESULT_TAGS: readonly unknown[] = ["ok", "reply", "noreply", "stop"];

export class ValueLines {
  /** The last call in the running callback that gave a callback's result. */
  lastResult: { readonly result: unknown; readonly line: number; readonly name: string } | undefined;
  readonly #script: string;
  readonly #nonPlain = new WeakMap<object, number>();

  /** Each statement of `script` is on its line in the file. */
  constructor(script: string) {
    this.#script = script;
  }

  /** Called with what a call or `new` has given. */
  note(result: object, line: number, name: string): void {
    if (Array.isArray(result)) {
      if (RESULT_TAGS.includes(result[0])) this.lastResult = { result, line, name };
    } else if (!isPlainObject(result) && !this.#nonPlain.has(result)) this.#nonPlain.set(result, line);
  }

  /** Known for the file's functions, and for objects that are not plain data. */
  ofValue(value: unknown): number | undefined {
    if (typeof value !== "function") return this.#nonPlain.get(value as object);
    const at = this.#script.indexOf(Function.prototype.toString.call(value));
    return at < 0 ? undefined : this.#script.slice(0, at).split("\n").length;
  }
}
