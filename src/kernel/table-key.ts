/**
 * Keys of tables: when two are the same, and their hash. Tuples are compared by what is in them.
 *
 * What comes last in a key is added to its hash as it is. So keys that count up (`17`, `["user", 17]`, `"job-17"`, pids)
 * have neighbouring hashes, and rows that were made together are found in the same lines of the processor's cache.
 *
 * Invariant: same keys have one hash. It decides where a row is found and nothing that a process could notice.
 */

import type { Pid, Ref } from "./term.ts";

/** What a row of a table is found by: a scalar, or a tuple of such keys. */
export type TableKey = string | number | Pid | Ref | readonly TableKey[];

/** Engines keep numbers of 30 bits without a box. */
const SMALL = 0x3fff_ffff;
const PRIME = 1_000_003;

/** 30 bits, of which the low ones depend on all: keys may as well count in steps of 1,024. */
export function hashOfKey(key: TableKey): number {
  const sum = isTuple(key) ? sumOfTuple(key) : sumOfScalar(key);
  return (sum + (sum >> 7) + (sum >> 15) + (sum >> 23)) & SMALL;
}

/** Numbers as a `Map` tells them apart: 0 is −0, and NaN is NaN. */
export function isSameKey(a: TableKey, b: TableKey): boolean {
  if (typeof a === "number") return typeof b === "number" && (a === b || Object.is(a, b));
  if (typeof a === "string") return typeof b === "string" && a === b;
  return typeof b === "object" && (a === b || (isTuple(a) && isTuple(b) && isSameTuple(a, b)));
}

function isSameTuple(a: readonly TableKey[], b: readonly TableKey[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!isSameKey(a[i] as TableKey, b[i] as TableKey)) return false;
  return true;
}

const isTuple = Array.isArray as (key: TableKey) => key is readonly TableKey[];

function sumOfTuple(tuple: readonly TableKey[]): number {
  let sum = tuple.length;
  for (let i = 0; i < tuple.length; i++) {
    const key = tuple[i] as TableKey;
    sum = (Math.imul(sum, PRIME) + (isTuple(key) ? sumOfTuple(key) : sumOfScalar(key))) & SMALL;
  }
  return sum;
}

function sumOfScalar(key: string | number | Pid | Ref): number {
  if (typeof key === "number") return (Number.isInteger(key) ? key : key * SMALL) & SMALL;
  return typeof key === "string" ? sumOfText(key) : (Math.imul(key.node, PRIME) + key.serial) & SMALL;
}

function sumOfText(text: string): number {
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum = (Math.imul(sum, 31) + text.charCodeAt(i)) | 0;
  return sum & SMALL;
}
