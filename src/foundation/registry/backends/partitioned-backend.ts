/** The backend that spreads entries over several tables by a hash of the name. Lists and searches scan all partitions. */

import { createLanes, mixString } from "#beam/base/index.ts";
import type { Context, Node } from "#beam/kernel/index.ts";
import { hasMetadata, type Place, type RegistryBackend, type RegistryEntry } from "../index.ts";

/** As many as a node of the platform has schedulers. */
const PARTITIONS = 4;

export function bySerial(a: RegistryEntry, b: RegistryEntry): number {
  return a.serial - b.serial;
}

export function namespacesOf(entries: readonly RegistryEntry[]): readonly string[] {
  return Array.from(new Set(entries.map(({ namespace }) => namespace))).sort();
}

export function createPartitionedBackend(name: string, tables: readonly string[]): RegistryBackend<null> {
  function tableOf([namespace, key]: Place): string {
    const lanes = createLanes();
    mixString(lanes, `${namespace}/${key}`);
    return tables[((lanes[0] as number) >>> 8) % tables.length] as string;
  }
  const all = (ctx: Context): readonly RegistryEntry[] =>
    tables.flatMap((table) => ctx.tableEntries(table).map(([, entry]) => entry as RegistryEntry));
  const find = (ctx: Context, place: Place) =>
    ctx.tableGet(tableOf(place), place) as RegistryEntry | undefined;
  const list = (ctx: Context, namespace: string): readonly RegistryEntry[] =>
    all(ctx)
      .filter((entry) => entry.namespace === namespace)
      .sort(bySerial);

  return {
    name,
    isDirect: true,
    tables,
    init(ctx) {
      const missing = tables.find((table) => !ctx.tableExists(table));
      return missing === undefined ? ["ok", null] : ["error", ["no_table", missing]];
    },
    isOpen: () => true,
    // biome-ignore lint/correctness/useYield: a namespace needs no preparation
    *open(_ctx, state) {
      return state;
    },
    find: (ctx, _state, place) => find(ctx, place),
    list: (ctx, _state, namespace) => list(ctx, namespace),
    findByMetadata: (ctx, _state, namespace, [field, value]) =>
      list(ctx, namespace).filter((entry) => hasMetadata(entry, field, value)),
    namespaces: (ctx) => namespacesOf(all(ctx)),
    insert(ctx, state, entry) {
      const place: Place = [entry.namespace, entry.key];
      return [state, ctx.tablePutNew(tableOf(place), place, entry) ? undefined : find(ctx, place)];
    },
    remove(ctx, state, place) {
      const found = find(ctx, place);
      if (found !== undefined) ctx.tableDelete(tableOf(place), place);
      return [state, found];
    },
    replaceMetadata(ctx, state, place, metadata) {
      const found = find(ctx, place);
      if (found !== undefined) ctx.tablePut(tableOf(place), place, { ...found, metadata });
      return [state, found];
    },
    entriesIn: (node: Node) =>
      tables
        .flatMap((table) => (node.tables.get(table)?.rows.values() ?? []) as RegistryEntry[])
        .sort(bySerial),
  };
}

export const partitionedBackend: RegistryBackend<null> = createPartitionedBackend(
  "partitioned",
  Array.from({ length: PARTITIONS }, (_, partition) => `registry_partition/${partition}`),
);
