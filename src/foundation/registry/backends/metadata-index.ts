/**
 * An index from a metadata field and value to keys, in a table.
 *
 * An entry's own metadata says where the index has it, so leaving the index never searches it. A value that many
 * entries share costs a copy of that row's keys per change.
 */

import type { Context } from "#beam/kernel/index.ts";
import { indexRow, indexRowsOf, type MetadataValue, type RegistryEntry } from "../entry.ts";

/** The prefix keeps apart the namespaces that share a table. */
export type MetadataIndex = { readonly table: string; readonly prefix: string };

export function indexedKeys(
  ctx: Context,
  index: MetadataIndex,
  [field, value]: readonly [field: string, value: MetadataValue],
): readonly string[] {
  return keysAt(ctx, index, indexRow(field, value));
}

export function enterIndex(ctx: Context, index: MetadataIndex, entry: RegistryEntry): void {
  for (const row of indexRowsOf(entry))
    ctx.tablePut(index.table, index.prefix + row, [...keysAt(ctx, index, row), entry.key]);
}

export function leaveIndex(ctx: Context, index: MetadataIndex, entry: RegistryEntry): void {
  for (const row of indexRowsOf(entry)) {
    const others = keysAt(ctx, index, row).filter((other) => other !== entry.key);
    if (others.length > 0) ctx.tablePut(index.table, index.prefix + row, others);
    else ctx.tableDelete(index.table, index.prefix + row);
  }
}

function keysAt(ctx: Context, { table, prefix }: MetadataIndex, row: string): readonly string[] {
  return (ctx.tableGet(table, prefix + row) as readonly string[] | undefined) ?? [];
}
