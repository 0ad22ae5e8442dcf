/**
 * The backend on kernel tables: reads by any process of the node without a message, writes by the server.
 *
 * Tables: `process_registry` has a row per namespace; each namespace has `registry_entries/NAME` (key →
 * entry, in order of registration) and `registry_index/NAME` (field and value → keys). All are owned by the process "registry_tables",
 * so that the end of the server loses nothing: its successor finds the entries and watches their holders again.
 */

import type { Blocking, Context, Module, Node } from "#beam/kernel/index.ts";
import { call } from "#beam/otp/index.ts";
import type { RegistryBackend } from "../backend.ts";
import type { RegistryEntry } from "../entry.ts";
import { backendModule } from "./backend-module.ts";
import { enterIndex, indexedKeys, leaveIndex, type MetadataIndex } from "./metadata-index.ts";
import { entryTable, indexTable, NAMESPACES_TABLE, TABLE_HOLDER } from "./registry-tables.ts";

/** Namespaces whose tables exist, as far as the server knows. */
export type TableState = { readonly open: readonly string[] };

/** Stands for the server's state where another process reads. */
export const NO_STATE: TableState = { open: [] };

export const tableBackend: RegistryBackend<TableState> = {
  name: "table",
  isDirect: true,
  init(ctx) {
    if (!ctx.tableExists(NAMESPACES_TABLE)) return ["error", ["no_table", NAMESPACES_TABLE]];
    return ["ok", { open: ctx.tableEntries(NAMESPACES_TABLE).map(([namespace]) => namespace as string) }];
  },
  isOpen: (state, namespace) => state.open.includes(namespace),
  *open(ctx, state, namespace): Blocking<TableState> {
    yield* call(ctx, TABLE_HOLDER, ["open", namespace]);
    return { open: [...state.open, namespace] };
  },

  find(ctx, _state, [namespace, key]) {
    const table = entryTable(namespace);
    return ctx.tableExists(table) ? (ctx.tableGet(table, key) as RegistryEntry | undefined) : undefined;
  },

  list: (ctx, _state, namespace) => (hasTables(ctx, namespace) ? entriesOf(ctx, namespace) : []),

  findByMetadata(ctx, _state, namespace, [field, value]) {
    if (!hasTables(ctx, namespace)) return [];
    return indexedKeys(ctx, indexOf(namespace), [field, value])
      .map((key) => ctx.tableGet(entryTable(namespace), key) as RegistryEntry)
      .sort((a, b) => a.serial - b.serial);
  },

  namespaces: (ctx) =>
    ctx
      .tableEntries(NAMESPACES_TABLE)
      .map(([name]) => name as string)
      .filter((namespace) => ctx.tableSize(entryTable(namespace)) > 0)
      .sort(),

  insert(ctx, state, entry) {
    const table = entryTable(entry.namespace);
    if (!ctx.tablePutNew(table, entry.key, entry)) {
      return [state, ctx.tableGet(table, entry.key) as RegistryEntry];
    }
    enterIndex(ctx, indexOf(entry.namespace), entry);
    return [state, undefined];
  },

  remove(ctx, state, place) {
    const found = tableBackend.find(ctx, state, place);
    if (found === undefined) return [state, undefined];
    ctx.tableDelete(entryTable(place[0]), place[1]);
    leaveIndex(ctx, indexOf(found.namespace), found);
    return [state, found];
  },

  replaceMetadata(ctx, state, place, metadata) {
    const found = tableBackend.find(ctx, state, place);
    if (found === undefined) return [state, undefined];
    const entry = { ...found, metadata };
    leaveIndex(ctx, indexOf(found.namespace), found);
    ctx.tablePut(entryTable(place[0]), place[1], entry);
    enterIndex(ctx, indexOf(entry.namespace), entry);
    return [state, found];
  },

  entriesIn(node: Node) {
    const namespaces = node.tables.get(NAMESPACES_TABLE)?.rows.keys() ?? [];
    const tables = namespaces.map((namespace) => node.tables.get(entryTable(String(namespace))));
    return ([] as unknown[]).concat(...tables.map((table) => table?.rows.values() ?? [])) as RegistryEntry[];
  },
};

function hasTables(ctx: Context, namespace: string): boolean {
  return ctx.tableExists(NAMESPACES_TABLE) && ctx.tableHas(NAMESPACES_TABLE, namespace);
}

function entriesOf(ctx: Context, namespace: string): readonly RegistryEntry[] {
  return ctx.tableEntries(entryTable(namespace)).map(([, entry]) => entry as RegistryEntry);
}

function indexOf(namespace: string): MetadataIndex {
  return { table: indexTable(namespace), prefix: "" };
}

/** The default backend. */
export const TABLE_BACKEND: Module = backendModule("table", tableBackend);
