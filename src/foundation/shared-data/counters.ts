/**
 * CRDT counters: each actor counts separately, and the value is the sum. Merging takes each actor's maximum, so duplicate
 * messages do not count twice.
 */

import { err, ok } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { Mergeable } from "./mergeable.ts";
import { mergeClocks, NO_CLOCK, tick, type VectorClock } from "./vector-clock.ts";

/** Grows only. Operation: `["add", n]`, n a whole number from 0. */
export const GROWING_COUNTER: Mergeable<VectorClock> = {
  initial: NO_CLOCK,
  apply: (counts, actor, [verb, by]) =>
    verb === "add" && isCount(by) ? ok(tick(counts, actor, by)) : err("add, and a whole number from 0"),
  merge: mergeClocks,
  valueOf: sumOf,
};

export type UpAndDown = { readonly ups: VectorClock; readonly downs: VectorClock };

/** Goes up and down: two growing counters. Operation: `["add", n]`, n any whole number. */
export const PN_COUNTER: Mergeable<UpAndDown> = {
  initial: { ups: NO_CLOCK, downs: NO_CLOCK },
  apply({ ups, downs }, actor, [verb, by]) {
    if (verb !== "add" || typeof by !== "number" || !Number.isSafeInteger(by))
      return err("add, and a whole number");
    return ok(by < 0 ? { ups, downs: tick(downs, actor, -by) } : { ups: tick(ups, actor, by), downs });
  },
  merge: (a, b) => ({ ups: mergeClocks(a.ups, b.ups), downs: mergeClocks(a.downs, b.downs) }),
  valueOf: ({ ups, downs }) => sumOf(ups) - sumOf(downs),
};

function sumOf(counts: VectorClock): number {
  return sumBy(counts, ([, count]) => count);
}

function isCount(value: Term): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}
