/** Lets checkers and views run a backend's own read functions on a node. */

import type { Context, Node, Pid, TableKey } from "#beam/kernel/index.ts";

/** A context with only the calls that reads use. Writes are dropped, so a read neither fills a cache nor is counted. */
export function observerOf(node: Node): Context {
  const rowsOf = (table: string) => node.tables.get(table)?.rows;
  const reads: Partial<Context> = {
    node: node.index,
    code: node.code,
    now: () => node.localUs(0),
    isAlive: (pid: Pid) => node.find(pid) !== undefined,
    tableExists: (table) => node.tables.has(table),
    tableGet: (table, key: TableKey) => rowsOf(table)?.get(key),
    tableHas: (table, key: TableKey) => rowsOf(table)?.has(key) ?? false,
    tableEntries: (table) => Array.from(rowsOf(table) ?? []),
    tableSize: (table) => rowsOf(table)?.size ?? 0,
    tableNew: () => false,
    tablePut: () => undefined,
  };
  return reads as Context;
}
