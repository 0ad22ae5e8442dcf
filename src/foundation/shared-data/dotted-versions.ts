/**
 * A register with dotted versions (Preguiça, Baquero, Almeida, Fonte, Gonçalves, "Dotted version vectors", 2010). A write replaces
 * exactly the values that its writer had read. Concurrent writes remain as siblings until a writer that has read them all
 * replaces them.
 *
 * Plain version vectors per server see a conflict, or lose a write, when two clients write through one server. The dot, which
 * identifies a single write, tells them apart (C4).
 */

import { err, ok } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { Mergeable } from "./mergeable.ts";
import { countOf, mergeClocks, NO_CLOCK, tick, type VectorClock } from "./vector-clock.ts";

export type Sibling = { readonly actor: string; readonly dot: number; readonly value: Term };

export type Versions = {
  /** The causal context: every known write, including replaced ones. */
  readonly context: VectorClock;
  /** Ascending by actor, then dot. */
  readonly siblings: readonly Sibling[];
};

/**
 * Operation: `["write", value, context]`, with the context that came with the value that was read; an empty one for a write
 * that has read nothing. A reader sees `{ values, context }`.
 */
export const DOTTED_REGISTER: Mergeable<Versions> = {
  initial: { context: NO_CLOCK, siblings: [] },
  apply({ context, siblings }, actor, [verb, value, read]) {
    if (verb !== "write" || !Array.isArray(read)) return err("write, a value, and the context that was read");
    const seen = read as unknown as VectorClock;
    const next = tick(mergeClocks(context, seen), actor);
    const sibling = { actor, dot: countOf(next, actor), value };
    const kept = siblings.filter((other) => !isSeen(other, seen));
    return ok({ context: next, siblings: [...kept, sibling].sort(byDot) });
  },
  merge(a, b) {
    const kept = [
      ...a.siblings.filter((one) => hasSibling(b, one) || !isSeen(one, b.context)),
      ...b.siblings.filter((one) => !hasSibling(a, one) && !isSeen(one, a.context)),
    ];
    return { context: mergeClocks(a.context, b.context), siblings: kept.sort(byDot) };
  },
  valueOf: ({ context, siblings }) => ({ values: siblings.map(({ value }) => value), context }),
};

function isSeen({ actor, dot }: Sibling, context: VectorClock): boolean {
  return dot <= countOf(context, actor);
}

function hasSibling({ siblings }: Versions, { actor, dot }: Sibling): boolean {
  return siblings.some((other) => other.actor === actor && other.dot === dot);
}

function byDot(a: Sibling, b: Sibling): number {
  return a.actor === b.actor ? a.dot - b.dot : a.actor < b.actor ? -1 : 1;
}
