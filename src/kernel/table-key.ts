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
  const sum = sumOf(key);
  return (sum + (sum >> 7) + (sum >> 15) + (sum >> 23)) & SMALL;
}

/** Numbers as a `Map` tells them apart: 0 is −0, and NaN is NaN. */
export function isSameKey(a: TableKey, b: TableKey): boolean {
  return isIdentical(a, b) || isAlike(a, b);
}

/** `===`, once for each type: an engine that has seen all types at one place calls a routine there. */
function isIdentical(a: TableKey, b: TableKey): boolean {
  if (typeof a === "number") return typeof b === "number" && a === b;
  return typeof a === "string" ? typeof b === "string" && a === b : typeof b === "object" && a === b;
}

function isAlike(a: TableKey, b: TableKey): boolean {
  if (!isTuple(a) || !isTuple(b)) return Object.is(a, b);
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!isSameKey(a[i] as TableKey, b[i] as TableKey)) return false;
  return true;
}

const isTuple = Array.isArray as (key: TableKey) => key is readonly TableKey[];

function sumOf(key: TableKey): number {
  if (typeof key === "number") return (key | 0) === key ? key : sumOfLetters(String(key));
  return typeof key === "string" ? sumOfText(key) : sumOfObject(key);
}

function sumOfObject(key: Pid | Ref | readonly TableKey[]): number {
  // A key may come out of a bad message: then it is like no other, and no reason to stop the run.
  if (key === undefined || key === null) return 0;
  if (!isTuple(key)) return (Math.imul(key.node, PRIME) + key.serial) & SMALL;
  let sum = key.length;
  for (let i = 0; i < key.length; i++) sum = (Math.imul(sum, PRIME) + sumOf(key[i] as TableKey)) & SMALL;
  return sum;
}

/** Keys that follow each other mostly have the same tag, or are the same atom. */
const ATOM_LENGTH_MAX = 8;
const lastAtom = { text: "", sum: 0 };

function sumOfText(text: string): number {
  if (text.length > ATOM_LENGTH_MAX) return sumOfLetters(text);
  if (text !== lastAtom.text) {
    lastAtom.text = text;
    lastAtom.sum = sumOfLetters(text);
  }
  return lastAtom.sum;
}

function sumOfLetters(text: string): number {
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum = (Math.imul(sum, 31) + text.charCodeAt(i)) | 0;
  return sum & SMALL;
}
