/** Key-value stores in kernel tables: the dictionary of each process, and the settings of the node. A row is `{key, value}`. */

import type { Context, Node, Pid, TableKey, Term } from "#beam/kernel/index.ts";
import { termKey } from "#beam/otp/index.ts";
import type { Tuple } from "../terms/kinds.ts";

/** The application environment, the logger's configuration and the like. It lasts until the node stops. */
export const NODE_STORE = "$elixir";

export const dictionaryOf = (pid: Pid): string => `$dictionary.${pid.serial}`;

const rowKey = (key: Term): TableKey => (typeof key === "string" ? key : [termKey(key)]);

/** Undefined when the key is absent, as for the two functions below, which return the previous value. */
export function storedAt(ctx: Context, store: string, key: Term): Term {
  return ctx.tableExists(store) ? (ctx.tableGet(store, rowKey(key)) as Tuple | undefined)?.[1] : undefined;
}

export function putStored(ctx: Context, store: string, key: Term, value: Term): Term {
  const at = rowKey(key);
  ctx.tableNew(store, { access: "public", outlivesOwner: store === NODE_STORE });
  const before = ctx.tableGet(store, at) as Tuple | undefined;
  ctx.tablePut(store, at, [key, value ?? null]);
  return before?.[1];
}

export function deleteStored(ctx: Context, store: string, key: Term): Term {
  const before = storedAt(ctx, store, key);
  if (before !== undefined) ctx.tableDelete(store, rowKey(key));
  return before;
}

export function storedRows(ctx: Context, store: string): Tuple[] {
  return ctx.tableExists(store) ? ctx.tableEntries(store).map(([, row]) => row as Tuple) : [];
}

/** Reads a setting's row from outside the node's processes. */
export const settingRowOn = (node: Node, key: Term): Tuple | undefined =>
  node.up ? (node.tables.get(NODE_STORE)?.get(rowKey(key)) as Tuple | undefined) : undefined;

/** Reads a setting from outside the node's processes. */
export const settingOn = (node: Node, key: Term): Term => settingRowOn(node, key)?.[1];
