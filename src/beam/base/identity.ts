/**
 * A checkpoint that is read from disk holds copies of plain data. Identity within the checkpoint is preserved, but not
 * that with anything outside it. Code that relies on the latter declares it here.
 */

export const IDENTITIES: object[] = [];
export const MARK_SETS: WeakSet<object>[] = [];

/** For a constant that is stored in state and recognised with `===`. It is never copied. */
export function keepIdentity<T extends object>(constant: T): T {
  IDENTITIES.push(constant);
  return constant;
}

/** A weak set of records, in which the copy of a member is a member too. Only for module level. */
export function createMarkSet<T extends object>(): WeakSet<T> {
  const set = new WeakSet<object>();
  MARK_SETS.push(set);
  return set;
}
