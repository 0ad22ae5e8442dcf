/**
 * The invariants of shared data, as pure functions for checkers.
 *
 * K1  A server's state only grows: merging in its earlier state changes nothing.
 * K2  No server has a higher count for an actor than the actor itself.
 */

import { sameTerm } from "#beam/otp/index.ts";
import type { SharedDataView } from "./data-client.ts";
import { type Item, kindNamed } from "./kinds.ts";
import type { VectorClock } from "./vector-clock.ts";
import { countOf } from "./vector-clock.ts";

/** K1, between two observations of one server. */
export function growthViolationOf(before: SharedDataView, after: SharedDataView): string | undefined {
  for (const item of before.items) {
    const now = after.items.find(({ name }) => name === item.name);
    if (now === item) continue;
    if (now === undefined) return `K1: ${item.name} was lost`;
    if (now.kind === item.kind && !sameTerm(kindNamed(item.kind).merge(now.state, item.state), now.state))
      return `K1: an update of ${item.name} was lost`;
  }
  return undefined;
}

/** K2: `ownerOf` gives the newest view of the server that acts under a name. */
export function countViolationOf(
  { items }: SharedDataView,
  ownerOf: (actor: string) => SharedDataView | undefined,
): string | undefined {
  for (const item of items) {
    for (const [actor, count] of countsOf(item)) {
      const owner = ownerOf(actor);
      const own = owner?.items.find(({ name }) => name === item.name);
      const known = own === undefined ? 0 : countOf(countsOf(own), actor);
      if (owner !== undefined && count > known)
        return `K2: a replica has count ${count} for ${actor} in ${item.name}; the actor's own count is ${known}`;
    }
  }
  return undefined;
}

function countsOf({ kind, state }: Item): VectorClock {
  return kind === "counter" ? (state as unknown as VectorClock) : [];
}
