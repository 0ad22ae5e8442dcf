/** Deep freezing, which turns a mutation that would corrupt checkpoints into an error at the line that does it. */

/** Freezes arrays and plain objects. Frozen parts are not entered, so unchanged state costs nothing. */
export function freezeTerm<T>(value: T): T {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
  Object.freeze(value);
  for (const part of Array.isArray(value) ? value : Object.values(value)) freezeTerm(part);
  return value;
}

/** Freezes a top-level value, which may also hold maps, sets and instances of the user's classes. */
export function freezeConstant(value: unknown): void {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return;
  if (value instanceof RegExp || ArrayBuffer.isView(value)) return;
  const isCollection = value instanceof Map || value instanceof Set;
  if (isCollection)
    for (const method of ["set", "add", "delete", "clear", "getOrInsert", "getOrInsertComputed"])
      Object.defineProperty(value, method, { value: refuseChange });
  Object.freeze(value);
  for (const part of isCollection ? value.values() : Object.values(value)) freezeConstant(part);
}

function refuseChange(): never {
  throw new TypeError("a top-level Map or Set is read-only");
}
