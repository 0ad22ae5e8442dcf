/** Checks of the shapes that several options of `defineFeature` share. `where` begins each message. */

import { isBlocking } from "#beam/kernel/index.ts";

export function entriesOf<T>(
  where: string,
  record: Readonly<Record<string, T>> = {},
): readonly [string, T][] {
  if (typeof record === "object" && record !== null && !Array.isArray(record)) return Object.entries(record);
  throw new Error(`${where} must be an object with one entry for each name`);
}

export function listOf<T>(where: string, list: readonly T[] = []): readonly T[] {
  if (Array.isArray(list)) return list;
  throw new Error(`${where} must be a list`);
}

/** Each of the named options is absent or has this type. */
export function requireTypes(
  where: string,
  options: object,
  type: "function" | "string" | "boolean",
  names: readonly string[],
): void {
  for (const [name, value] of Object.entries(options))
    if (names.includes(name) && value !== undefined && typeof value !== type)
      throw new Error(`${where}: ${name} must be a ${type}`);
}

/** The result of a function that runs inside one of the platform's handlers. */
export function withoutWaiting<T>(where: string, result: T): T {
  if (!isBlocking(result)) return result;
  throw new Error(
    `${where} must not wait, so it cannot be a generator; use runInBackground for blocking calls`,
  );
}

/** A function that returns nothing leaves the state as it is. */
export function nextState<State>(where: string, result: State | undefined, state: State): State {
  return result === undefined ? state : withoutWaiting(where, result);
}

export const DOTTED_NAME = /^[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)+$/;
