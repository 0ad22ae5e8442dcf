/** Incremental equality of two large terms: parts that neither has replaced since the last comparison are skipped. */

import type { Term } from "../../../../engine/kernel/index.ts";
import { sameTerm } from "../../../../engine/otp/index.ts";

type Parts = { readonly [key: string]: Term };

/** `sameTerm(a, b)`, given that `wasA` equals `wasB`; undefined stands for "not known" there. */
export function isUnchanged(a: Term, b: Term, wasA: Term, wasB: Term): boolean {
  if (a === b) return true;
  if (!wasA || !wasB) return sameTerm(a, b);
  if (a === wasA && b === wasB) return true;
  if (Array.isArray(a) && Array.isArray(b) && Array.isArray(wasA) && Array.isArray(wasB)) {
    for (let i = 0; i < a.length; i++)
      if ((a[i] !== wasA[i] || b[i] !== wasB[i]) && !isUnchanged(a[i], b[i], wasA[i], wasB[i])) return false;
    return a.length === b.length;
  }
  if (!isRecord(a) || !isRecord(b)) return sameTerm(a, b);
  const keys = Object.keys(a);
  const isSameAt = (key: string) =>
    Object.hasOwn(b, key) && isUnchanged(a[key], b[key], (wasA as Parts)[key], (wasB as Parts)[key]);
  return keys.length === Object.keys(b).length && keys.every(isSameAt);
}

function isRecord(term: Term): term is Parts {
  return term?.constructor === Object;
}
