/**
 * Estimates the memory that a term holds, by counting, since JavaScript does not expose object sizes. The constants are for
 * 64-bit V8 without pointer compression, and within a factor of two elsewhere.
 */

import { fillBottomUp, isStackOverflow } from "./deep-terms.ts";
import type { Term } from "./term.ts";

const OBJECT_BYTES = 24;
export const WORD_BYTES = 8;

/** Large objects already counted. One often appears several times in a node: in a state, its saved copy and a table. */
export type Seen = Set<object>;

/** Bytes of a state, roughly. */
export function stateBytes(state: Term): number {
  return termBytes(state, undefined, new Set());
}

/** Bytes of a term, excluding what it shares with `other`, its previous value. */
export function termBytes(term: Term, other: Term, seen: Seen): number {
  try {
    return unsharedBytes(term, other, seen);
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    return deepBytes(term);
  }
}

/** Counts the whole term, also what it shares with its previous value. */
function deepBytes(root: Term): number {
  const sizes = new WeakMap<object, number>();
  const sizeOf = (term: Term): number =>
    sizes.get(term as object) ?? unsharedBytes(term, undefined, new Set());
  fillBottomUp(sizes, root, (term): number =>
    ArrayBuffer.isView(term)
      ? sizeOf(term as Term)
      : Object.values(term).reduce<number>((bytes, part) => bytes + WORD_BYTES + sizeOf(part), OBJECT_BYTES),
  );
  return sizeOf(root);
}

function unsharedBytes(term: Term, other: Term, seen: Seen): number {
  if (term === other || term === null || term === undefined) return 0;
  if (typeof term === "string") return OBJECT_BYTES + term.length;
  if (typeof term !== "object") return 0;
  if (ArrayBuffer.isView(term)) {
    if (seen.has(term)) return 0;
    seen.add(term);
    return 4 * OBJECT_BYTES + term.byteLength;
  }
  const proto = Object.getPrototypeOf(term);
  if (Array.isArray(term)) {
    const before = Array.isArray(other) ? (other as readonly Term[]) : [];
    let bytes = OBJECT_BYTES + WORD_BYTES * term.length;
    for (let i = 0; i < term.length; i++) bytes += unsharedBytes(term[i] as Term, before[i], seen);
    return bytes;
  }
  if (proto !== Object.prototype && proto !== null) return 0;
  const before = isRecord(other) ? other : {};
  let bytes = OBJECT_BYTES;
  for (const [key, value] of Object.entries(term))
    bytes += WORD_BYTES + unsharedBytes(value as Term, before[key], seen);
  return bytes;
}

function isRecord(term: Term): term is Readonly<Record<string, Term>> {
  return typeof term === "object" && term !== null && !Array.isArray(term) && !ArrayBuffer.isView(term);
}
