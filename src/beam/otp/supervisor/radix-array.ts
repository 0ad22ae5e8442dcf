/**
 * A persistent sparse array: a 32-way trie of plain arrays, for large collections in process state. An update copies a path
 * of two to four nodes and shares the rest with the previous version.
 *
 * Invariants
 * - All nodes are plain arrays without holes; unset entries are undefined at every level.
 * - A returned array is never mutated: a builder writes only into arrays that it created.
 */

import type { Term } from "../../kernel/index.ts";

const BITS = 5;
const WIDTH = 1 << BITS;
const MASK = WIDTH - 1;

/** `shift` is the number of index bits below those that select an entry of `root`; 0 when `root` holds the values. */
export type RadixArray<V extends Term> = {
  readonly shift: number;
  readonly root: readonly Term[];
  /** A phantom field that carries the element type. */
  readonly brand?: V;
};

export const EMPTY_ARRAY: RadixArray<never> = { shift: 0, root: [] };

/** The value at a whole number from 0 to 2^31 - 1; undefined where there is none. */
export function arrayGet<V extends Term>({ shift, root }: RadixArray<V>, index: number): V | undefined {
  if (index < 0 || index >>> shift >= WIDTH) return undefined;
  let node = root;
  for (let down = shift; down > 0; down -= BITS) {
    const next = node[(index >>> down) & MASK];
    if (next === undefined) return undefined;
    node = next as readonly Term[];
  }
  return node[index & MASK] as V | undefined;
}

/** A copy of the array with `value` at `index`. */
export function arraySet<V extends Term>(
  array: RadixArray<V>,
  index: number,
  value: V | undefined,
): RadixArray<V> {
  const { shift, root } = raised(array, index);
  return { shift, root: withValue(root, shift, index, value) };
}

/** An array of these values at 0, 1, 2 and so on. */
export function arrayOf<V extends Term>(values: readonly V[]): RadixArray<V> {
  let shift = 0;
  let nodes: readonly Term[] = values;
  while (nodes.length > WIDTH) {
    const above: Term[] = [];
    for (let from = 0; from < nodes.length; from += WIDTH) above.push(nodes.slice(from, from + WIDTH));
    nodes = above;
    shift += BITS;
  }
  return { shift, root: nodes === values ? values.slice() : nodes };
}

/** An array with `values[i]` at index `places[i]`. Negative indexes are skipped. */
export function sparseArrayOf<V extends Term>(
  places: readonly number[],
  values: readonly V[],
): RadixArray<V> {
  let shift = 0;
  for (const index of places) while (index >= 0 && index >>> shift >= WIDTH) shift += BITS;
  const root: Term[] = [];
  for (let i = 0; i < places.length; i++) {
    const index = places[i] as number;
    if (index < 0) continue;
    let node = root;
    for (let down = shift; down > 0; down -= BITS) node = nodeBelow(node, (index >>> down) & MASK);
    fillTo(node, index & MASK);
    node[index & MASK] = values[i];
  }
  return { shift, root };
}

/** The child node at `at`, created if missing. Mutates `node`, so the caller must own it. */
function nodeBelow(node: Term[], at: number): Term[] {
  fillTo(node, at);
  node[at] ??= [];
  return node[at] as Term[];
}

function fillTo(node: Term[], at: number): void {
  while (node.length <= at) node.push(undefined);
}

/** The first `size` values in order. */
export function arrayValues<V extends Term>({ shift, root }: RadixArray<V>, size: number): V[] {
  const values: V[] = [];
  gather(root, shift, values, size);
  return values;
}

function gather(node: readonly Term[], shift: number, values: Term[], size: number): void {
  if (shift === 0) {
    for (const value of node) {
      if (values.length === size) return;
      values.push(value);
    }
    return;
  }
  for (const below of node) {
    if (values.length === size) return;
    gather(below as readonly Term[], shift - BITS, values, size);
  }
}

/** Adds levels to the trie until it can hold the index. */
function raised<V extends Term>(array: RadixArray<V>, index: number): RadixArray<V> {
  let { shift, root } = array;
  while (index >>> shift >= WIDTH) {
    root = root.length === 0 ? root : [root];
    shift += BITS;
  }
  return { shift, root };
}

function withValue(node: readonly Term[], shift: number, index: number, value: Term): readonly Term[] {
  const copy: Term[] = node.slice();
  const at = (index >>> shift) & MASK;
  fillTo(copy, at);
  copy[at] = shift === 0 ? value : withValue((copy[at] ?? []) as Term[], shift - BITS, index, value);
  return copy;
}
