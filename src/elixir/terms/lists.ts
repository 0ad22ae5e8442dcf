/**
 * Lists. `cons`, `head` and `tail` take constant time, and a list is only logarithmically deep, so that the kernel's
 * recursive digests and codecs can take any length. An improper list ends in its tail instead of the empty list.
 */

import type { Term } from "#beam/kernel/index.ts";
import { isCons, isEmptyList, isTuple, type List, type Tuple } from "./kinds.ts";
import { CELL_WORK, METER } from "./meter.ts";

export const EMPTY: List = { $: "list", size: 0, tree: null, rest: null };

export function cons(item: Term, rest: Term): List {
  METER.work += CELL_WORK;
  if (isCons(rest)) {
    const next = rest.rest;
    if (isCons(next) && next.size === rest.size)
      return { $: "list", size: 2 * rest.size + 1, tree: [item, rest.tree, next.tree], rest: next.rest };
  }
  return { $: "list", size: 1, tree: item, rest };
}

/** The list must not be empty. */
export function head(list: List): Term {
  return list.size === 1 ? list.tree : (list.tree as Tuple)[0];
}

/** The list must not be empty. */
export function tail(list: List): Term {
  if (list.size === 1) return list.rest;
  const size = list.size >> 1;
  const tree = list.tree as Tuple;
  return { $: "list", size, tree: tree[1], rest: { $: "list", size, tree: tree[2], rest: list.rest } };
}

export function listOf(items: readonly Term[], end: Term = EMPTY): Term {
  let list = end;
  for (let index = items.length - 1; index >= 0; index--) list = cons(items[index], list);
  return list;
}

/** Appends the items to `items`, and returns what the list ends in. */
export function collectItems(list: Term, items: Term[]): Term {
  let rest = list;
  for (; isCons(rest); rest = rest.rest) {
    METER.work += rest.size * CELL_WORK;
    collectTree(rest.tree, rest.size, items);
  }
  return rest;
}

function collectTree(tree: Term, size: number, items: Term[]): void {
  if (size === 1) {
    items.push(tree);
    return;
  }
  items.push((tree as Tuple)[0]);
  collectTree((tree as Tuple)[1], size >> 1, items);
  collectTree((tree as Tuple)[2], size >> 1, items);
}

/** Undefined for anything but a proper list. */
export function itemsOf(list: Term): Term[] | undefined {
  const items: Term[] = [];
  return isEmptyList(collectItems(list, items)) ? items : undefined;
}

/** -1 for anything but a proper list. */
export function lengthOf(list: Term): number {
  let length = 0;
  let rest = list;
  for (; isCons(rest); rest = rest.rest) length += rest.size;
  return isEmptyList(rest) ? length : -1;
}

/** In logarithmic time. Undefined outside the list. */
export function itemAt(list: Term, index: number): Term {
  let [rest, left] = [list, index];
  for (; isCons(rest) && left >= rest.size; rest = rest.rest) left -= rest.size;
  if (!isCons(rest) || left < 0) return undefined;
  let { tree, size } = rest;
  while (left > 0) {
    size >>= 1;
    tree = (tree as Tuple)[left <= size ? 1 : 2];
    left -= left <= size ? 1 : size + 1;
  }
  return (size === 1 ? tree : (tree as Tuple)[0]) ?? null;
}

/** The first value under `key` in a keyword list, or undefined. */
export function keywordValue(list: Term, key: string): Term {
  for (let rest = list; isCons(rest); rest = tail(rest)) {
    const pair = head(rest);
    if (isTuple(pair) && pair[0] === key) return pair[1];
  }
  return undefined;
}
