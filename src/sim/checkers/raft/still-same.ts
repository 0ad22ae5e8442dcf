/** Equality of two large terms that were equal a while ago: what neither has replaced since then is not looked at again. */

import type { Term } from "../../../kernel/index.ts";
import { sameTerm } from "../../../otp/index.ts";

type Parts = { readonly [key: string]: Term };

/** `sameTerm(a, b)`, given that `wasA` equals `wasB`; undefined stands for "not known" there. */
export function isStillSame(a: Term, b: Term, wasA: Term, wasB: Term): boolean {
  if (a === b) return true;
  if (!wasA || !wasB) return sameTerm(a, b);
  if (a === wasA && b === wasB) return true;
  const [left, right] = [wasA as Parts, wasB as Parts];
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isStillSame(item, b[i], left[i], right[i]));
  if (!isRecord(a) || !isRecord(b)) return sameTerm(a, b);
  const keys = Object.keys(a);
  const isSameAt = (key: string) =>
    Object.hasOwn(b, key) && isStillSame(a[key], b[key], left[key], right[key]);
  return keys.length === Object.keys(b).length && keys.every(isSameAt);
}

function isRecord(term: Term): term is Parts {
  return term?.constructor === Object;
}
