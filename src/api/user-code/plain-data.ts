/** Finds the part of a value that cannot be hashed or copied into a checkpoint, such as a Set or a function. */

import { Pid, Ref } from "#beam/kernel/index.ts";

interface NonPlain {
  readonly value: unknown;
  /** "Set", "function", or the name of a class. */
  readonly kind: string;
  /** The innermost field that holds it. */
  readonly field: string | undefined;
}

/** State is frozen, so a part that was plain once need not be entered again. */
const knownPlain = new WeakSet<object>();

/** Whether the object itself can be a term, whatever it contains. */
export function isPlainObject(value: object): boolean {
  if (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) return true;
  return value instanceof Pid || value instanceof Ref || ArrayBuffer.isView(value);
}

export function findNonPlain(value: unknown, field?: string): NonPlain | undefined {
  const type = typeof value;
  if (type === "function" || type === "bigint" || type === "symbol") return { value, kind: type, field };
  if (typeof value !== "object" || value === null || knownPlain.has(value)) return undefined;
  if (!isPlainObject(value))
    return { value, kind: value.constructor?.name || "prototype-less object", field };
  if (ArrayBuffer.isView(value)) return undefined;
  // Adding it first ends the search in a cycle.
  knownPlain.add(value);
  let found: NonPlain | undefined;
  if (Array.isArray(value)) for (const part of value) found ??= findNonPlain(part, field);
  else for (const [name, part] of Object.entries(value)) found ??= findNonPlain(part, name);
  if (found !== undefined) knownPlain.delete(value);
  return found;
}
