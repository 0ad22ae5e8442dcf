/** The settings of a node. At compile time each program has its own, which the run does not see. */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { termKey } from "#beam/otp/index.ts";
import { NODE_STORE, putStored, storedAt, storedRows } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { type Host, hostOf } from "../runtime/execution.ts";
import { type Code, MACHINE } from "../runtime/machine.ts";
import { activeProgram, type Program } from "../runtime/modules.ts";
import { type ElixirMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { type Entry, entriesOf } from "../terms/map-entries.ts";
import { mapOf } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import { listArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

const compileTimeSettings = new WeakMap<Program, Map<string, Tuple>>();

/** Rows of `{key, value}`. */
function ownSettings(): Map<string, Tuple> {
  const settings = compileTimeSettings.get(activeProgram()) ?? new Map<string, Tuple>();
  compileTimeSettings.set(activeProgram(), settings);
  return settings;
}

/** `{application, key, entry}` for each change of an environment at compile time, where they are recorded. */
const recordedChanges = new WeakMap<Program, Tuple[]>();

/** From now on, adds to `changes` what the program's module bodies put into or delete from an application's environment. */
export function recordEnvironmentChanges(program: Program, changes: Tuple[]): void {
  recordedChanges.set(program, changes);
}

const orElse = (value: Term, otherwise: Term): Term => (value === undefined ? otherwise : value);

const isEnvironment = (key: Term): key is Tuple => isTagged(key, "Elixir.Application") && key[1] === "env";

/** A stored value as the program sees it. In an application's environment, the host's settings replace stored entries. */
export function withHostEntries(key: Term, stored: Term, host: Host | undefined, settings: Term): Term {
  const entries = isEnvironment(key) ? host?.environment(settings, key[2]) : undefined;
  return entries?.reduce((pairs, [name, value]) => withEntry(pairs, name, [value]), stored) ?? stored;
}

const isShared = (key: Term): boolean =>
  isEnvironment(key) || (isTagged(key, "Elixir.System") && key[1] === "environment");

/** The application environment and the environment variables of a node, as `{key, value}`. */
export const environmentRows = (ctx: Context): Tuple[] =>
  storedRows(ctx, NODE_STORE).filter(([key]) => isShared(key));

/** Code that a node compiles sees the node's environment. The result gives the rows that the code has changed since. */
export function copySettings(from: Program, to: Program, environment: readonly Tuple[]): () => Tuple[] {
  const rows = environment.map((row) => [termKey(row[0]), row] as const);
  const settings = new Map([...(compileTimeSettings.get(from) ?? []), ...rows]);
  const before = new Set(settings.values());
  compileTimeSettings.set(to, settings);
  return () => [...settings.values()].filter((row) => !before.has(row) && isShared(row[0]));
}

/** Makes a change that a module's body has made at compile time again, on the node of a process. */
export type BodyChange = (ctx: Context) => void;

let bodyChanges: BodyChange[] | undefined;

/** Adds to `changes` what `define` does to the environment variables and to the applications' environments. */
export function recordingBodyChanges<T>(changes: BodyChange[], define: () => T): T {
  const outer = bodyChanges;
  bodyChanges = changes;
  try {
    return define();
  } finally {
    bodyChanges = outer;
  }
}

/** Adds a change of another kind to those that are being recorded. */
export function noteBodyChange(change: BodyChange): void {
  bodyChanges?.push(change);
}

export function applyBodyChanges(changes: readonly BodyChange[]): void {
  if (MACHINE.context !== undefined) for (const change of changes) change(MACHINE.context);
}

/** The library stores all variables as one map, and the node may have others than the compiler. */
function withChangedVariables(current: Term, before: Term, after: Term): Term {
  const [own, old, next] = [current, before, after].map(
    (map) => new Map(entriesOf((map ?? {}) as ElixirMap).map((entry) => [termKey(entry[0]), entry])),
  ) as [Variables, Variables, Variables];
  for (const name of old.keys()) if (!next.has(name)) own.delete(name);
  for (const [name, entry] of next) if (entry[1] !== old.get(name)?.[1]) own.set(name, entry);
  return mapOf([...own.values()]);
}

type Variables = Map<string, Entry>;

function recordBodyChange(key: Term, change: (current: Term) => Term): void {
  const before = ownSettings().get(termKey(key))?.[1];
  bodyChanges?.push((ctx) => {
    const current = storedAt(ctx, NODE_STORE, key);
    const next = isEnvironment(key) ? change(current) : withChangedVariables(current, before, change(before));
    putStored(ctx, NODE_STORE, key, next);
  });
}

/** Only an application's environment has scheduling points. The library changes its own settings in several steps. */
function atRunTime(name: string, key: Term, args: Tuple, perform: () => Term): Term {
  const { scheduler } = MACHINE;
  const isScheduled = scheduler !== undefined && isEnvironment(key);
  return isScheduled ? scheduler.operate(name, [key[2], ...args], perform) : perform();
}

let readEnvironment: ((key: Term) => Term) | undefined;

/** Lets `reader` answer for the application environment and the environment variables, while code runs outside any process. */
export function withEnvironment<T>(reader: typeof readEnvironment, run: () => T): T {
  const outer = readEnvironment;
  readEnvironment = reader;
  try {
    return run();
  } finally {
    readEnvironment = outer;
  }
}

const readOutsideProcess = (key: Term): Term =>
  readEnvironment !== undefined && isShared(key)
    ? readEnvironment(key)
    : ownSettings().get(termKey(key))?.[1];

function readInProcess(ctx: Context, key: Term, wanted: Term): Term {
  const host = isEnvironment(key) ? hostOf(ctx) : undefined;
  host?.noteRead?.(ctx, (key as Tuple)[2], wanted);
  return withHostEntries(key, storedAt(ctx, NODE_STORE, key), host, host?.settings(ctx));
}

/** `wanted` is the entry of an environment that the caller is after. */
const read: Code = (key, otherwise, wanted) =>
  MACHINE.context === undefined
    ? orElse(readOutsideProcess(key), otherwise)
    : atRunTime("Application.get_all_env", key, [], () =>
        orElse(readInProcess(context(), key, wanted), otherwise),
      );

/** A native function that takes a key, and changes its setting in one step. */
function updater(change: (current: Term, ...args: Term[]) => Term): Code {
  return (key, ...args) => {
    if (MACHINE.context === undefined) {
      if (isShared(key)) recordBodyChange(key, (current) => change(current, ...args));
      ownSettings().set(termKey(key), [key, change(ownSettings().get(termKey(key))?.[1], ...args)]);
      if (isEnvironment(key) && args.length === 2)
        recordedChanges.get(activeProgram())?.push([key[2], ...args]);
      return "ok";
    }
    const [name, entry] = args;
    const shown = isTuple(entry) ? [name, entry[0]] : [name];
    return atRunTime(`Application.${isTuple(entry) ? "put" : "delete"}_env`, key, shown, () => {
      putStored(context(), NODE_STORE, key, change(storedAt(context(), NODE_STORE, key), ...args));
      return "ok";
    });
  };
}

/** `entry` is `{value}`, or `nil` to delete the key from the list of pairs. */
function withEntry(pairs: Term, key: Term, entry: Term): Term {
  const others = listArgument(pairs ?? EMPTY).filter((pair) => !same((pair as Tuple)[0], key));
  return listOf(isTuple(entry) ? [...others, [key, entry[0]]] : others);
}

export const SETTING_MODULES: readonly NativeModule[] = [
  {
    name: "elixir_process",
    blocking: {
      "setting/2": (key, otherwise) => read(key, otherwise, undefined),
      "setting/3": read,
      "put_setting/2": updater((_, value) => value),
      "store_setting_entry/3": updater(withEntry),
    },
  },
];
