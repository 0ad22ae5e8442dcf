/** Names of servers: a pid, a local name, a name on another node, or a name in a registry. */

import { nodeName } from "../../base/index.ts";
import type { Context, Pid, RemoteName, Term } from "../../kernel/index.ts";
import { isVia, registerName, unregisterName, type Via, whereisName } from "../registry/registry-names.ts";

export type ServerName = Pid | string | RemoteName | Via;
/** A name that a local server can register. */
export type OwnName = string | Via;

/** Resolves a server name to its current address; undefined if the name is not registered. */
export function resolveServer(ctx: Context, server: ServerName): Pid | RemoteName | undefined {
  if (typeof server === "string") return ctx.whereis(server);
  return isVia(server) ? whereisName(ctx, server) : server;
}

export function holderOf(ctx: Context, name: OwnName): Pid | undefined {
  return typeof name === "string" ? ctx.whereis(name) : whereisName(ctx, name);
}

/** Registers the calling process under the name. Returns false if the name is taken. */
export function takeName(ctx: Context, name: OwnName): boolean {
  if (holderOf(ctx, name) !== undefined) return false;
  if (typeof name !== "string") return registerName(ctx, name) === "yes";
  ctx.register(name, ctx.self);
  return true;
}

export function giveUpName(ctx: Context, name: OwnName): void {
  if (holderOf(ctx, name) !== ctx.self) return;
  if (typeof name === "string") ctx.unregister(name);
  else unregisterName(ctx, name);
}

/** A server's address as it appears in exit reasons. */
export function nameTerm(server: ServerName): Term {
  return typeof server === "object" && "name" in server ? [server.name, nodeName(server.node)] : server;
}

/** The name as display text. */
export function nameText(name: OwnName | undefined): string | undefined {
  return isVia(name) ? String(name[2]) : name;
}
