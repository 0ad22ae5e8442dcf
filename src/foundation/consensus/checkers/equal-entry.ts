/** Entry equality. Servers mostly share the same object, but an entry read from disk is a copy. */

import { createLanes } from "#beam/base/index.ts";
import { mixTerm, type Term } from "#beam/kernel/index.ts";
import type { LogEntry } from "../entry.ts";

export function isEqualEntry(a: LogEntry, b: LogEntry): boolean {
  return a === b || hasSameDigest(a, b);
}

export function hasSameDigest(a: Term, b: Term): boolean {
  const [left, right] = [createLanes(), createLanes()];
  mixTerm(left, a);
  mixTerm(right, b);
  return left[0] === right[0] && left[1] === right[1];
}
