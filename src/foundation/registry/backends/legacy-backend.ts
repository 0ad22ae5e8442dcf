/**
 * The legacy hybrid, with its faults kept on purpose: two stores that are read and written by different rules.
 *
 * - A service that registers under its own local name goes into the native store, without metadata. Nothing but its death
 *   takes it out, although `remove` reports that it did.
 * - Everything else goes into the backup table, which belongs to whichever process touched it first and dies with it.
 * - `find` prefers the native store and `list` the backup table. `insert` checks only the backup table.
 * - Callers check and write by themselves, in two steps.
 * - The metadata index is never cleared.
 *
 * A migration is spared the loss of metadata: what it writes here keeps it, and `restoreMetadata` brings back what was dropped.
 */

import { type Blocking, type Context, type Node, type Pid, receiveWithin } from "#beam/kernel/index.ts";
import { SERVICE_NAMES } from "../../service-discovery/index.ts";
import {
  hasMetadata,
  isHeld,
  type Metadata,
  type Place,
  type RegistryBackend,
  type RegistryEntry,
} from "../index.ts";
import { observerOf } from "../switching/observer.ts";
import { getRoute } from "../switching/route.ts";
import { bySerial, createPartitionedBackend, namespacesOf } from "./partitioned-backend.ts";

/** Seeded bug: a migration writes to the native store as a registration does. */
const MIGRATION_DROPS_METADATA = "registry_migration_drops_metadata";

const NATIVE = "registry_legacy/native";
const BACKUP = "registry_legacy/backup";
const INDEX = "registry_legacy/index";
const OWNER = "registry_legacy/owner";

/** Between a caller's check and its write. */
const GAP_US = 20;

/** `dropped` is what the service had asked for. Only `restoreMetadata` reads it. */
type NativeEntry = RegistryEntry & { readonly dropped?: Metadata };

function isShadow(ctx: Context): boolean {
  return getRoute(ctx)?.active !== "legacy";
}

function touchBackup(ctx: Context): void {
  if (ctx.tableNew(BACKUP, { access: "public" })) ctx.tablePut(OWNER, BACKUP, ctx.self);
}

/** The process that the backup table dies with. */
export function backupOwner(ctx: Context): Pid | undefined {
  const hasTables = ctx.tableExists(BACKUP) && ctx.tableExists(OWNER);
  return hasTables ? (ctx.tableGet(OWNER, BACKUP) as Pid | undefined) : undefined;
}

function get(ctx: Context, table: string, place: Place): RegistryEntry | undefined {
  return ctx.tableExists(table) ? (ctx.tableGet(table, place) as RegistryEntry | undefined) : undefined;
}

function getLiving(ctx: Context, table: string, place: Place): RegistryEntry | undefined {
  const entry = get(ctx, table, place);
  return entry !== undefined && isHeld(ctx, entry) ? entry : undefined;
}

function rows(ctx: Context, table: string): readonly RegistryEntry[] {
  return ctx.tableExists(table) ? ctx.tableEntries(table).map(([, entry]) => entry as RegistryEntry) : [];
}

/** How many names the native store and the backup table hold. */
export function countLegacyNames(node: Node): readonly number[] {
  return [NATIVE, BACKUP].map((table) => rows(observerOf(node), table).length);
}

function merged(ctx: Context): RegistryEntry[] {
  const native = rows(ctx, NATIVE).filter(
    (entry) => isHeld(ctx, entry) && get(ctx, BACKUP, [entry.namespace, entry.key]) === undefined,
  );
  return [...native, ...rows(ctx, BACKUP)].sort(bySerial);
}

function write(ctx: Context, entry: RegistryEntry): void {
  const place: Place = [entry.namespace, entry.key];
  if (entry.namespace !== SERVICE_NAMES || ctx.whereis(entry.key) !== entry.pid) {
    touchBackup(ctx);
    ctx.tablePut(BACKUP, place, entry);
    ctx.tablePut(INDEX, place, entry);
  } else if (isShadow(ctx) && !ctx.hasDefect(MIGRATION_DROPS_METADATA)) writeNativeWhole(ctx, entry);
  else ctx.tablePut(NATIVE, place, { ...entry, metadata: {}, dropped: entry.metadata });
}

function writeNativeWhole(ctx: Context, entry: RegistryEntry): void {
  for (const table of [NATIVE, INDEX]) ctx.tablePut(table, [entry.namespace, entry.key], entry);
}

/** Gives the native entries the metadata that they were registered with; those that had lost it. */
export function restoreMetadata(ctx: Context): readonly RegistryEntry[] {
  const restored = rows(ctx, NATIVE).flatMap(({ dropped, ...entry }: NativeEntry) =>
    dropped === undefined ? [] : [{ ...entry, metadata: dropped }],
  );
  for (const entry of restored) writeNativeWhole(ctx, entry);
  return restored;
}

/** Check, then write: whoever checks during the gap also finds the name free. False if the tables ended meanwhile. */
export function* insertInTwoSteps(ctx: Context, entry: RegistryEntry): Blocking<RegistryEntry | boolean> {
  const other = getLiving(ctx, BACKUP, [entry.namespace, entry.key]);
  if (other !== undefined) return other;
  yield* receiveWithin(GAP_US, () => false);
  if (!ctx.tableExists(NATIVE)) return false;
  write(ctx, entry);
  return true;
}

export const legacyBackend: RegistryBackend<null> = {
  ...createPartitionedBackend("legacy", [NATIVE, INDEX, OWNER]),

  find(ctx, _state, place) {
    touchBackup(ctx);
    return getLiving(ctx, NATIVE, place) ?? get(ctx, BACKUP, place);
  },
  list: (ctx, _state, namespace) => merged(ctx).filter((entry) => entry.namespace === namespace),
  findByMetadata: (ctx, _state, namespace, [field, value]) =>
    rows(ctx, INDEX).filter((entry) => entry.namespace === namespace && hasMetadata(entry, field, value)),
  namespaces: (ctx) => namespacesOf(merged(ctx)),

  insert(ctx, state, entry) {
    const other = getLiving(ctx, BACKUP, [entry.namespace, entry.key]);
    if (other === undefined) write(ctx, entry);
    return [state, other];
  },
  remove(ctx, state, place) {
    const found = get(ctx, BACKUP, place);
    if (found !== undefined) ctx.tableDelete(BACKUP, place);
    return [state, found ?? getLiving(ctx, NATIVE, place)];
  },
  replaceMetadata(ctx, state, place, metadata) {
    const found = get(ctx, BACKUP, place);
    const native = isShadow(ctx) ? get(ctx, NATIVE, place) : undefined;
    if (found !== undefined) ctx.tablePut(BACKUP, place, { ...found, metadata });
    if (native !== undefined) writeNativeWhole(ctx, { ...native, metadata });
    return [state, found];
  },
  entriesIn: (node) => merged(observerOf(node)),
};
