/**
 * Registry storage: three tables that each process of the node reads, and writes its own entries to, without sending a
 * message (as Elixir's Registry does with ETS).
 *
 * - The registry's own table: metadata.
 * - Entries: key → `[pid, value]` (the common case, unique keys only) or `[[key], …entries]`, which grows with each
 *   registration.
 * - Keys: pid → its keys in registration order, so that the partition can clean up after an exit; also holds the options.
 */

import { type Context, error, Pid, Raise, Ref, type TableKey, type Term } from "../../kernel/index.ts";
import { termKey } from "../term-order.ts";

export type RegistryKind = "unique" | "duplicate";
export type Entry = readonly [pid: Pid, value: Term];

export type RegistryOptions = {
  readonly keys: RegistryKind;
  readonly listeners: readonly string[];
  /** The process that owns the entry and key tables. Registered processes are linked to it. */
  readonly partition: Pid;
};

export const OPTIONS_ROW = 0;

interface Names {
  readonly registry: string;
  readonly entries: string;
  readonly keys: string;
}

/** Table names are cached, because every lookup needs them. */
const known = new Map<string, Names>();
let last = makeNames("");

function namesOf(registry: string): Names {
  if (last.registry !== registry) last = known.get(registry) ?? makeNames(registry);
  return last;
}

function makeNames(registry: string): Names {
  const names = { registry, entries: `${registry}.entries`, keys: `${registry}.keys` };
  known.set(registry, names);
  return names;
}

export function entriesTable(registry: string): string {
  return namesOf(registry).entries;
}

export function keysTable(registry: string): string {
  return namesOf(registry).keys;
}

/** The key of a row: scalars as they are, tuples of scalars too, anything else by its text. */
function rowKey(key: Term): TableKey {
  return typeof key === "number" || typeof key === "string" ? key : compoundKey(key);
}

function compoundKey(key: Term): TableKey {
  return (Array.isArray(key) ? key.every(isScalar) : isScalar(key)) ? (key as TableKey) : [[], termKey(key)];
}

function isScalar(key: Term): key is string | number | Pid | Ref {
  return typeof key === "string" || typeof key === "number" || key instanceof Pid || key instanceof Ref;
}

/** The options of a registry; raises an argument error when there is none of this name. */
export function optionsOf(ctx: Context, registry: string): RegistryOptions {
  return readFrom(ctx, registry, keysTable(registry), OPTIONS_ROW) as RegistryOptions;
}

/** Reads a row from one of the registry's tables. A missing table means that the registry does not exist. */
function readFrom(ctx: Context, registry: string, table: string, key: TableKey): Term {
  try {
    return ctx.tableGet(table, key);
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    return error(["argument_error", ["unknown_registry", registry]]);
  }
}

const NO_ENTRIES: readonly Entry[] = [];

type Listing = readonly [head: readonly [key: Term], ...entries: Entry[]];
type Row = Entry | Listing;

function isEntry(row: Row): row is Entry {
  return row[0] instanceof Pid;
}

function entriesIn(row: Row): readonly Entry[] {
  return isEntry(row) ? [row] : (row.slice(1) as Entry[]);
}

/** Entries under a key, in order of registration; raises as `optionsOf` does. */
export function entriesOf(ctx: Context, registry: string, key: Term): readonly Entry[] {
  const row = readFrom(ctx, registry, entriesTable(registry), rowKey(key)) as Row | undefined;
  return row === undefined ? NO_ENTRIES : entriesIn(row);
}

/** Whether keys of the registry have one holder; raises as `optionsOf` does. */
export function isUnique(ctx: Context, registry: string): boolean {
  return optionsOf(ctx, registry).keys === "unique";
}

/** The living holder of a unique key; raises an argument error where keys are not unique. */
export function holderOfKey(ctx: Context, registry: string, key: Term): Pid | undefined {
  const row = readFrom(ctx, registry, entriesTable(registry), rowKey(key)) as Row | undefined;
  if (row !== undefined && isEntry(row)) return ctx.isAlive(row[0]) ? row[0] : undefined;
  if (!isUnique(ctx, registry)) error(["argument_error", "only unique keys are names"]);
  const pid = row?.[1]?.[0];
  return pid !== undefined && ctx.isAlive(pid) ? pid : undefined;
}

/** Stores the entry under a unique key, unless a live process holds the key; in that case it returns that process. */
export function claimKey(ctx: Context, registry: string, key: Term, entry: Entry): Pid | undefined {
  const table = entriesTable(registry);
  const at = rowKey(key);
  const row = at === key ? entry : [[key], entry];
  if (ctx.tablePutNew(table, at, row)) return undefined;
  const holder = holderOfKey(ctx, registry, key);
  if (holder === undefined) ctx.tablePut(table, at, row);
  return holder;
}

/** Adds an entry under a duplicate key. The cost does not depend on the number of existing entries. */
export function addEntry(ctx: Context, registry: string, key: Term, entry: Entry): void {
  const table = entriesTable(registry);
  const at = rowKey(key);
  if (!ctx.tablePutNew(table, at, [[key], entry])) ctx.tableAppend(table, at, entry);
}

export function putEntries(ctx: Context, registry: string, key: Term, entries: readonly Entry[]): void {
  if (entries.length === 0) ctx.tableDelete(entriesTable(registry), rowKey(key));
  else ctx.tablePut(entriesTable(registry), rowKey(key), [[key], ...entries]);
}

/** Keys a process has, once per entry, the newest first. */
export function keysOf(ctx: Context, registry: string, pid: Pid): readonly Term[] {
  const keys = ctx.tableGet(keysTable(registry), pid) as readonly Term[] | undefined;
  return keys?.toReversed() ?? [];
}

export function addKey(ctx: Context, registry: string, pid: Pid, key: Term): void {
  ctx.tableAppend(keysTable(registry), pid, key);
}

/** Replaces the keys of a process. `keys` is newest first. */
export function putKeys(ctx: Context, registry: string, pid: Pid, keys: readonly Term[]): void {
  if (keys.length === 0) ctx.tableDelete(keysTable(registry), pid);
  else ctx.tablePut(keysTable(registry), pid, keys.toReversed());
}

/** All entries as `[key, pid, value]`. */
export function allEntries(ctx: Context, registry: string): readonly (readonly [Term, Pid, Term])[] {
  return entriesInRows(ctx.tableEntries(entriesTable(registry)));
}

/** Decodes rows of a table of entries. */
export function entriesInRows(rows: readonly Term[]): readonly (readonly [Term, Pid, Term])[] {
  return (rows as readonly (readonly [Term, Row])[]).flatMap(([at, row]) => {
    const key = isEntry(row) ? at : row[0][0];
    return entriesIn(row).map(([pid, value]) => [key, pid, value] as const);
  });
}

/** Removes all entries of a process. */
export function dropProcess(ctx: Context, registry: string, pid: Pid): void {
  const table = entriesTable(registry);
  for (const key of keysOf(ctx, registry, pid)) {
    const at = rowKey(key);
    const row = ctx.tableGet(table, at) as Row | undefined;
    if (row === undefined) continue;
    if (!isEntry(row)) {
      const left = entriesIn(row).filter((entry) => entry[0] !== pid);
      putEntries(ctx, registry, key, left);
    } else if (row[0] === pid) ctx.tableDelete(table, at);
  }
  ctx.tableDelete(keysTable(registry), pid);
}
