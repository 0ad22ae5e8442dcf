/**
 * Equality and hashing of table keys. Tuples are compared structurally.
 *
 * The last component of a key is added to the hash unmixed, so sequential keys (`17`, `["user", 17]`, `"job-17"`, pids) get
 * adjacent hashes and rows created together share cache lines.
 *
 * Invariant: equal keys have equal hashes. The hash affects only lookup, never anything that a process can observe.
 */

import { memoizeByName } from "../base/index.ts";
import type { Pid, Ref } from "./term.ts";

/** What a row of a table is found by: a scalar, or a tuple of such keys. */
export type TableKey = string | number | Pid | Ref | readonly TableKey[];

/** Keeps sums within 30 bits: engines store those unboxed, and switch to floating point once a sum has exceeded that. */
const SMALL = 0x1fff_ffff;
const PRIME = 1_000_003;

/** A small non-negative integer is its own hash. All other keys have a negative hash, which may collide. */
export function hashOfKey(key: TableKey): number {
  return isOwnHash(key) ? key | 0 : sumOf(key) | ~SMALL;
}

export function isOwnHash(key: TableKey): key is number {
  return typeof key === "number" && (key & SMALL) === key;
}

/** Maps a hash to one of `chains` buckets, a power of two. It uses all bits, because keys may increase in steps of 1,024. */
export function chainOf(hash: number, chains: number): number {
  return (hash + (hash >> 7) + (hash >> 15) + (hash >> 23)) & (chains - 1);
}

/** Numbers as a `Map` tells them apart: 0 is −0, and NaN is NaN. */
export function isSameKey(a: TableKey, b: TableKey): boolean {
  if (!isTuple(a)) return a === b || Object.is(a, b);
  if (!isTuple(b) || a.length !== b.length) return false;
  return (a.length === 2 && a[1] === b[1] && a[0] === b[0]) || isAlike(a, b);
}

function isAlike(a: readonly TableKey[], b: readonly TableKey[]): boolean {
  for (let i = 0; i < a.length; i++) if (!isSameKey(a[i] as TableKey, b[i] as TableKey)) return false;
  return true;
}

const isTuple = Array.isArray as (key: TableKey) => key is readonly TableKey[];

/** From this length on, looking up the sum of a key that recurs is faster than computing it. */
const LONG_KEY = 32;
const sumOfLongKey = memoizeByName(sumOfLetters);

function sumOf(key: TableKey): number {
  if (typeof key === "string") return key.length < LONG_KEY ? sumOfLetters(key) : sumOfLongKey(key);
  if (typeof key === "number") return (key | 0) === key ? key & SMALL : sumOfLetters(String(key));
  if (isTuple(key)) return sumOfTuple(key);
  // A malformed message may supply an invalid key, which must not stop the run.
  return key === undefined || key === null ? 0 : ((Math.imul(key.node, PRIME) & SMALL) + key.serial) & SMALL;
}

/** Caches the hash of the last first element, because consecutive tuples usually share a tag. */
const lastTag = { key: 0 as TableKey, sum: 0 };

function sumOfTuple(key: readonly TableKey[]): number {
  const { length } = key;
  const tag = key[0] as TableKey;
  if (tag !== lastTag.key) {
    lastTag.sum = sumOf(tag);
    lastTag.key = tag;
  }
  let { sum } = lastTag;
  for (let i = 1; i < length; i++) sum = (Math.imul(sum, PRIME) & SMALL) + hashOfKey(key[i] as TableKey);
  return sum & SMALL;
}

function sumOfLetters(text: string): number {
  let sum = 0;
  const { length } = text;
  for (let i = 0; i < length; i++) sum = (Math.imul(sum, 31) & SMALL) + text.charCodeAt(i);
  return sum & SMALL;
}
