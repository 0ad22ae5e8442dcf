/**
 * A checkpoint that is read from disk holds copies of plain data. Identity within the checkpoint is preserved, but not
 * that with anything outside it. Code that relies on the latter declares it here.
 */

import { assert } from "./assert.ts";

/** By a name that is the same in every thread, whatever the order in which its modules were loaded. */
export const IDENTITIES = new Map<string, object>();
export const MARK_SETS: WeakSet<object>[] = [];

/** For a constant that is stored in state and recognised with `===`. It is never copied. */
export function keepIdentity<T extends object>(name: string, constant: T): T {
  assert(!IDENTITIES.has(name), `two constants are named "${name}"`);
  IDENTITIES.set(name, constant);
  return constant;
}

/** A weak set of records, in which the copy of a member is a member too. Only for module level. */
export function createMarkSet<T extends object>(name: string): WeakSet<T> {
  const set = keepIdentity(name, new WeakSet<object>());
  MARK_SETS.push(set);
  return set;
}
