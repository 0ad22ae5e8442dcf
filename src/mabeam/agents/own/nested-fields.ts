/** Turns a small nested value of an agent's state, such as a table of Q-values, into further fields: `q.a`, `weights.0`. */

import type { Term } from "#beam/kernel/index.ts";
import type { Fields } from "./team.ts";

/**
 * Values in a map or a list of your agent's state that become fields of their own. The names of all agents count together.
 * @limit Your code
 */
export const NESTED_VALUES_MAX = 16;
export const NESTED_DEPTH_MAX = 3;

/** A field of another language than TypeScript: its text, and its parts as plain data if it is small enough to have fields. */
export class PrintedValue {
  readonly [key: string]: Term;
  readonly text: string;
  readonly data: Term;

  constructor(text: string, data: Term) {
    this.text = text;
    this.data = data;
  }
}

export type FieldEntry = readonly [name: string, value: Fields[string]];

export function isRecord(value: Term): value is Readonly<Record<string, Term>> {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

/** The values inside a field, by their paths. A large or deep value gives none, and neither does a list of texts, such as names. */
export function flattenField(name: string, given: Term): readonly FieldEntry[] {
  const entries: FieldEntry[] = [];
  const visit = (path: string, value: Term, depth: number): boolean => {
    if (!Array.isArray(value) && !isRecord(value)) {
      const isScalar = typeof value === "number" || typeof value === "boolean" || typeof value === "string";
      if (isScalar && depth > 0) entries.push([path, value]);
      return entries.length <= NESTED_VALUES_MAX;
    }
    if (depth === NESTED_DEPTH_MAX || (Array.isArray(value) && value.length > NESTED_VALUES_MAX))
      return false;
    if (Array.isArray(value) && value.some((item) => typeof item === "string")) return true;
    return Object.entries(value).every(([key, part]) => visit(`${path}.${key}`, part as Term, depth + 1));
  };
  return visit(name, given instanceof PrintedValue ? given.data : given, 0) ? entries : [];
}

/** The names of all the fields, each once. Nested ones come after those of every kind of agent, so they move no other column. */
export function listFieldNames(all: readonly (Fields | null)[]): readonly string[] {
  const lists = all.map((fields) => Object.keys(fields ?? {}));
  const plain = lists.flatMap((names) =>
    names.slice(0, names.findLastIndex((name) => !name.includes(".")) + 1),
  );
  return [...new Set([...plain, ...lists.flat()])];
}
