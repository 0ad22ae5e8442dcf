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
  /** Buckets, a power of two; it is made for as many places. */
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

/** The few places at which the id may stand. */
export function placesOfId({ room, buckets }: IdIndex, id: Term): readonly number[] {
  return arrayGet(buckets, bucketOf(id, room)) ?? NOWHERE;
}

export function withId(index: IdIndex, id: Term, at: number): IdIndex {
  const { room, buckets } = index;
  return { room, buckets: arraySet(buckets, bucketOf(id, room), [...placesOfId(index, id), at]) };
}

/** By the digest of terms, which is the same in every engine: buckets are a part of a state, and so of hashes. */
function bucketOf(id: Term, room: number): number {
  mixTerm(lanes.fill(1), id);
  return (lanes[0] as number) & (room - 1);
}
