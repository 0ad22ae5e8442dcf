/** The kinds of mergeable data by name, and what is done with an item of any kind. */

import type { Term } from "#beam/kernel/index.ts";
import { GROWING_COUNTER, PN_COUNTER } from "./counters.ts";
import { DOTTED_REGISTER } from "./dotted-versions.ts";
import type { Mergeable } from "./mergeable.ts";

const KINDS = { counter: GROWING_COUNTER, pn_counter: PN_COUNTER, register: DOTTED_REGISTER } as const;

export type Kind = keyof typeof KINDS;

/** A named CRDT. Its kind is fixed by the first operation. */
export type Item = { readonly name: string; readonly kind: Kind; readonly state: Term };

export function isKind(value: Term): value is Kind {
  return typeof value === "string" && Object.hasOwn(KINDS, value);
}

/** The CRDT kind with this name. Its state is an opaque term to callers. */
export function kindNamed(kind: Kind): Mergeable<Term> {
  return KINDS[kind] as unknown as Mergeable<Term>;
}

/** What a reader sees of an item. */
export function itemValue({ kind, state }: Item): Term {
  return kindNamed(kind).valueOf(state);
}

/** Merges two item lists, ascending by name. If a name has two kinds, the alphabetically first wins on every node. */
export function mergeItems(
  a: readonly Item[],
  b: readonly Item[],
  mergeStates = (kind: Kind, x: Term, y: Term): Term => kindNamed(kind).merge(x, y),
): readonly Item[] {
  const merged = a.map((item) => {
    const other = b.find(({ name }) => name === item.name);
    if (other === undefined) return item;
    if (other.kind !== item.kind) return other.kind < item.kind ? other : item;
    return { ...item, state: mergeStates(item.kind, item.state, other.state) };
  });
  const added = b.filter(({ name }) => !a.some((item) => item.name === name));
  return added.length === 0 ? merged : [...merged, ...added].sort((x, y) => (x.name < y.name ? -1 : 1));
}
