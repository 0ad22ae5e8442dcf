/** Registering server names in a registry (`via` tuples), and registry metadata. */

import { type Context, error, isTagged, type Pid, type Term } from "../../kernel/index.ts";
import { termKey } from "../term-order.ts";
import { isAtom } from "./match-functions.ts";
import { lookupKey, registerKey, unregisterKey } from "./registry.ts";
import { holderOfKey, optionsOf } from "./registry-tables.ts";

/** A name in a registry, in place of a local one: `["via", registry, key]`. */
export type Via = readonly ["via", registry: string, key: Term];

export function isVia(name: unknown): name is Via {
  return Array.isArray(name) && name[0] === "via";
}

/** Registers the calling process under the name. Returns `"yes"` or `"no"`. */
export function registerName(ctx: Context, [, registry, key]: Via): "yes" | "no" {
  return isTagged(registerKey(ctx, registry, key, null), "ok") ? "yes" : "no";
}

export function unregisterName(ctx: Context, [, registry, key]: Via): "ok" {
  return unregisterKey(ctx, registry, key);
}

/** The process registered under the name. Only unique keys can serve as names. */
export function whereisName(ctx: Context, via: Via): Pid | undefined {
  return holderOfKey(ctx, via[1], via[2]);
}

/** Sends to the holder of a key, in a unique or a duplicate registry. Raises unless there is exactly one holder. */
export function sendVia(ctx: Context, [, registry, key]: Via, message: Term): void {
  const [holder, ...others] = lookupKey(ctx, registry, key);
  if (others.length > 0) error(["case_clause", lookupKey(ctx, registry, key) as Term]);
  ctx.send(holder?.[0] ?? error("badarg"), message);
}

/** Raises unless the key is an atom or a tuple and the registry exists. */
function metaRow(ctx: Context, registry: string, key: Term): string {
  if (!isAtom(key) && !Array.isArray(key)) error("function_clause");
  optionsOf(ctx, registry);
  return `meta ${termKey(key)}`;
}

/** `["ok", value]` or `"error"`. */
export function readMeta(ctx: Context, registry: string, key: Term): readonly ["ok", Term] | "error" {
  const row = metaRow(ctx, registry, key);
  return ctx.tableHas(registry, row) ? ["ok", ctx.tableGet(registry, row)] : "error";
}

export function putMeta(ctx: Context, registry: string, key: Term, value: Term): "ok" {
  ctx.tablePut(registry, metaRow(ctx, registry, key), value);
  return "ok";
}

export function deleteMeta(ctx: Context, registry: string, key: Term): "ok" {
  ctx.tableDelete(registry, metaRow(ctx, registry, key));
  return "ok";
}
