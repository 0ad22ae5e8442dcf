/**
 * A persistent append-only list: the newest values are in a linked tail, and the rest in blocks of 32, indexed by a
 * persistent array.
 */

import type { Term } from "../../kernel/index.ts";
import { arraySet, arrayValues, EMPTY_ARRAY, type RadixArray } from "./radix-array.ts";

const BLOCK = 32;

export type GrowingList<V extends Term> = {
  readonly length: number;
  /** Full blocks, oldest first. */
  readonly blocks: RadixArray<readonly V[]>;
  /** The values appended after the last full block; always fewer than a block. */
  readonly rest: Chain<V>;
};

type Chain<V> = { readonly newest: V; readonly before: Chain<V> } | undefined;

export const EMPTY_LIST: GrowingList<never> = { length: 0, blocks: EMPTY_ARRAY, rest: undefined };

export function listAdd<V extends Term>({ length, blocks, rest }: GrowingList<V>, value: V): GrowingList<V> {
  const next = { newest: value, before: rest };
  if ((length + 1) % BLOCK > 0) return { length: length + 1, blocks, rest: next };
  return {
    length: length + 1,
    blocks: arraySet(blocks, (length + 1) / BLOCK - 1, unchained(next)),
    rest: undefined,
  };
}

/** All values, oldest first. */
export function listValues<V extends Term>({ length, blocks, rest }: GrowingList<V>): readonly V[] {
  return [...arrayValues(blocks, Math.floor(length / BLOCK)), unchained(rest)].flat();
}

function unchained<V>(chain: Chain<V>): V[] {
  const values: V[] = [];
  for (let one = chain; one !== undefined; one = one.before) values.push(one.newest);
  return values.reverse();
}
