/**
 * A persistent search tree whose shape depends only on its keys, because each priority is the hash of a key. Equal maps
 * therefore have equal digests, however they were built.
 */

import type { Term } from "#beam/kernel/index.ts";
import {
  type Fun,
  isAtom,
  isBig,
  isBitstring,
  isList,
  isMap,
  isNumber,
  isTuple,
  type Treap,
} from "./kinds.ts";
import { collectItems } from "./lists.ts";
import { entriesOf } from "./map-entries.ts";
import { countBytes, METER } from "./meter.ts";
import { toNumber } from "./numbers.ts";
import { compare } from "./order.ts";

type Branch = NonNullable<Treap>;

function mixed(hash: number, value: number): number {
  const once = Math.imul(hash ^ value, 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 15), 0xc2b2ae35);
  return twice ^ (twice >>> 13);
}

function hashText(text: string): number {
  let hash = 7;
  countBytes(text.length);
  for (let index = 0; index < text.length; index++) hash = mixed(hash, text.charCodeAt(index));
  return hash;
}

/** Equal for terms that are `===`. It has 30 bits, so that engines store it without allocating. */
export function hashOf(term: Term): number {
  return hashParts(term, 0) >>> 2;
}

/** What lies deeper is left out, so that a term of any depth has a hash. */
const HASH_DEPTH_MAX = 200;

function hashParts(term: Term, depth: number): number {
  if (depth > HASH_DEPTH_MAX) return 0;
  if (typeof term === "number" && (term | 0) === term) return mixed(1, term);
  if (isAtom(term)) return hashText(String(term ?? null));
  if (isBitstring(term)) return hashText(term.bytes);
  if (isTuple(term)) return term.reduce<number>((hash, item) => mixed(hash, hashParts(item, depth + 1)), 3);
  if (isNumber(term)) return hashText(isBig(term) ? term.hex : String(toNumber(term)));
  if (isList(term)) {
    const items: Term[] = [];
    collectItems(term, items);
    return mixed(5, hashParts(items, depth));
  }
  if (isMap(term)) return hashParts(entriesOf(term), depth);
  const { id, env } = term as unknown as Fun;
  return id === undefined ? hashText(String(term)) : mixed(hashText(id), hashParts(env, depth));
}

/** Without `isStrict`, `1` and `1.0` are the same key, as in an `ordered_set`. */
function order(a: Term, b: Term, isStrict: boolean): number {
  return Number.isSafeInteger(a) && Number.isSafeInteger(b)
    ? (a as number) - (b as number)
    : compare(a, b, isStrict);
}

/** Undefined when the key is absent. */
export function treapGet(root: Treap, key: Term, isStrict = true): Term {
  for (let node = root; node !== null;) {
    const side = order(key, node[0], isStrict);
    if (side === 0) return node[1];
    node = side < 0 ? node[3] : node[4];
  }
  return undefined;
}

/** Of two equal priorities, the smaller key is nearer to the root. */
export function treapPut(node: Treap, key: Term, value: Term, isStrict = true): Branch {
  METER.work++;
  if (node === null) return [key, value, hashOf(key), null, null];
  const side = order(key, node[0], isStrict);
  if (side === 0) return [key, value, node[2], node[3], node[4]];
  if (side < 0) {
    const left = treapPut(node[3], key, value, isStrict);
    if (left[2] < node[2]) return [node[0], node[1], node[2], left, node[4]];
    return [left[0], left[1], left[2], left[3], [node[0], node[1], node[2], left[4], node[4]]];
  }
  const right = treapPut(node[4], key, value, isStrict);
  if (right[2] <= node[2]) return [node[0], node[1], node[2], node[3], right];
  return [right[0], right[1], right[2], [node[0], node[1], node[2], node[3], right[3]], right[4]];
}

export function treapDelete(node: Treap, key: Term, isStrict = true): Treap {
  if (node === null) return null;
  METER.work++;
  const side = order(key, node[0], isStrict);
  if (side === 0) return join(node[3], node[4]);
  return side < 0
    ? [node[0], node[1], node[2], treapDelete(node[3], key, isStrict), node[4]]
    : [node[0], node[1], node[2], node[3], treapDelete(node[4], key, isStrict)];
}

function join(left: Treap, right: Treap): Treap {
  if (left === null || right === null) return left ?? right;
  return left[2] >= right[2]
    ? [left[0], left[1], left[2], left[3], join(left[4], right)]
    : [right[0], right[1], right[2], join(left, right[3]), right[4]];
}
