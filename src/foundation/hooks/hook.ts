/**
 * A hook is a named, typed list. Its owner declares it and reads it; features add values to it, in the order of the features.
 *
 * ```ts
 * const GREETINGS = defineHook<(name: string) => string>("greetings");
 * hooks: () => [GREETINGS.add((name) => `Hello, ${name}`)];  // in a feature
 * GREETINGS.valuesIn(ctx).map((greet) => greet("n1"));       // in a process
 * ```
 *
 * The values are part of a node's code, not of any state, so a hook that nobody uses leaves the run and its hash as they are.
 */

import type { Context, Module } from "#beam/kernel/index.ts";

export interface HookValue {
  readonly hook: string;
  readonly value: unknown;
}

export interface Hook<T> {
  readonly name: string;
  add(value: T): HookValue;
  /** Takes a process's context, or a node. */
  valuesIn(where: Pick<Context, "code">): readonly T[];
}

const NONE: readonly never[] = [];

export function defineHook<T>(id: string): Hook<T> {
  const name = `hook:${id}`;
  return {
    name,
    add: (value) => ({ hook: name, value }),
    valuesIn: ({ code }) => (code.get(name)?.callbacks as readonly T[] | undefined) ?? NONE,
  };
}

/** For code that is built before there is a context, such as a state machine. */
export function valuesOf<T>(hook: Hook<T>, added: readonly HookValue[]): readonly T[] {
  return added.filter((one) => one.hook === hook.name).map(({ value }) => value as T);
}

/** The modules in which `valuesIn` finds the values. */
export function hookModules(added: readonly HookValue[]): readonly Module[] {
  return [...new Set(added.map(({ hook }) => hook))].map((name) => ({
    name,
    callbacks: added.filter(({ hook }) => hook === name).map(({ value }) => value),
  }));
}
