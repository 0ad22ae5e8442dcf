/**
 * An immutable index from id to position in a long list: a hash table whose buckets are a persistent array.
 *
 * Invariant: a lookup returns a superset of the positions at which the id was added. Nothing is ever removed, so the caller
 * must check each candidate.
 */

import { createLanes } from "../../base/index.ts";
import { mixTerm, type Term } from "../../kernel/index.ts";
import { arrayGet, arrayOf, arraySet, type RadixArray } from "./radix-array.ts";

export type IdIndex = {
  /** The number of buckets, a power of two. It is also the number of positions that the index is sized for. */
  readonly room: number;
  readonly buckets: RadixArray<readonly number[]>;
};

const NOWHERE: readonly number[] = [];
const lanes = createLanes();

/** Indexes these ids at positions 0, 1, 2 …, with capacity for at least one more. */
export function indexOfIds(ids: readonly Term[]): IdIndex {
  let room = 1;
  while (room <= ids.length) room *= 2;
  const buckets = Array.from({ length: room }, () => NOWHERE);
  ids.forEach((id, at) => {
    const bucket = bucketOf(id, room);
    buckets[bucket] = [...(buckets[bucket] ?? NOWHERE), at];
  });
  return { room, buckets: arrayOf(buckets) };
}

/** The candidate positions of the id. */
export function placesOfId({ room, buckets }: IdIndex, id: Term): readonly number[] {
  return arrayGet(buckets, bucketOf(id, room)) ?? NOWHERE;
}

export function withId(index: IdIndex, id: Term, at: number): IdIndex {
  const { room, buckets } = index;
  return { room, buckets: arraySet(buckets, bucketOf(id, room), [...placesOfId(index, id), at]) };
}

/** Uses the term digest, which is the same in every engine, because buckets are process state and so affect state hashes. */
function bucketOf(id: Term, room: number): number {
  mixTerm(lanes.fill(1), id);
  return (lanes[0] as number) & (room - 1);
}
