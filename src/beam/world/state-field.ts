/** One part of a process's state, reduced to what a picture can show in a few characters and an observer can compare. */

import type { Node, Term } from "../kernel/index.ts";

export interface StateField {
  /** Its place in the state, which tells it from the other fields. */
  readonly id: string;
  /** Its key. It is empty for a state that is one value, and for an element of a tuple. */
  readonly name: string;
  /** An `atom` and a `text` are written as in Elixir. A `size` counts the items of a collection. */
  readonly kind: "atom" | "text" | "number" | "size";
  readonly value: string | number;
  /** What a size counts, in the singular. */
  readonly unit?: string;
}

/** Reads a language's values, whose form observers do not know. */
export interface StateReader {
  /** `name` is the key under which the value is kept, if it has one. */
  readonly readFields: (value: Term, name?: string) => readonly StateField[];
  /** What a node keeps outside any process, by the name of the store. */
  readonly readStores: (node: Node) => ReadonlyMap<string, readonly StateField[]>;
}
