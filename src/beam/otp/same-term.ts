/** Structural equality of terms, as in a pattern match. Pids and references are compared by identity. */

import { Pid, Ref, type Term } from "../kernel/index.ts";

export function sameTerm(a: Term, b: Term): boolean {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (a instanceof Pid || a instanceof Ref || b instanceof Pid || b instanceof Ref) return false;
  if (ArrayBuffer.isView(a) || ArrayBuffer.isView(b)) return sameFields(a, b);
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    for (let i = 0; i < a.length; i++) if (!sameTerm(a[i], b[i])) return false;
    return true;
  }
  const left = a as { readonly [key: string]: Term };
  const right = b as typeof left;
  const keys = Object.keys(left);
  for (const key of keys) if (!Object.hasOwn(right, key) || !sameTerm(left[key], right[key])) return false;
  return keys.length === Object.keys(right).length;
}

function sameFields(a: object, b: object): boolean {
  if (!ArrayBuffer.isView(a) || !ArrayBuffer.isView(b) || a.constructor !== b.constructor) return false;
  const [left, right] = [a as Float64Array, b as Float64Array];
  return left.length === right.length && left.every((value, index) => Object.is(value, right[index]));
}
