/**
 * Facts about a node's services that must outlive any one of them: restarts, which are unresponsive, subscribers and counters.
 *
 * The table is public and owned by the services' supervisor. On a node without it, writes are dropped and reads are empty.
 */

import { prefixed } from "#beam/base/index.ts";
import type { Context, Node, Pid, Term } from "#beam/kernel/index.ts";

const TABLE = "services";
const RESTART_TIMES_KEPT = 16;

const restartsRow = prefixed("restarts/");
const unresponsiveRow = prefixed("unresponsive/");

type Restarts = { readonly count: number; readonly timesUs: readonly number[] };

/** To be called in the `init` of the supervisor. */
export function createServiceTable(ctx: Context): void {
  ctx.tableNew(TABLE, { access: "public" });
}

export function keptOnNode(ctx: Context, key: string): Term {
  return ctx.tableExists(TABLE) ? ctx.tableGet(TABLE, key) : undefined;
}

export function keepOnNode(ctx: Context, key: string, value: Term): void {
  if (ctx.tableExists(TABLE)) ctx.tablePut(TABLE, key, value);
}

export function readKeptOnNode(node: Node, key: string): Term {
  return node.tables.get(TABLE)?.rows.get(key);
}

export function noteStart(ctx: Context, service: string): void {
  const before = keptOnNode(ctx, restartsRow(service)) as Restarts | undefined;
  const restarts: Restarts =
    before === undefined
      ? { count: 0, timesUs: [] }
      : { count: before.count + 1, timesUs: [...before.timesUs, ctx.now()].slice(-RESTART_TIMES_KEPT) };
  keepOnNode(ctx, restartsRow(service), restarts);
}

/** When the service was restarted, oldest first; the newest 16. */
export function recentRestartsUs(ctx: Context, service: string): readonly number[] {
  return (keptOnNode(ctx, restartsRow(service)) as Restarts | undefined)?.timesUs ?? [];
}

export function readRestarts(node: Node, service: string): number {
  return (readKeptOnNode(node, restartsRow(service)) as Restarts | undefined)?.count ?? 0;
}

/** The mark names a process, so a restart clears it. Null clears it too. Returns whether anything changed. */
export function markUnresponsive(ctx: Context, service: string, pid: Pid | null): boolean {
  if ((keptOnNode(ctx, unresponsiveRow(service)) ?? null) === pid) return false;
  keepOnNode(ctx, unresponsiveRow(service), pid);
  return true;
}

export function isUnresponsive(ctx: Context, service: string, pid: Pid): boolean {
  return keptOnNode(ctx, unresponsiveRow(service)) === pid;
}

/** Adds 1 to a counter that, unlike a metric, survives the restart of any one process. */
export function countOnNode(ctx: Context, counter: string): void {
  keepOnNode(
    ctx,
    `counter/${counter}`,
    ((keptOnNode(ctx, `counter/${counter}`) as number | undefined) ?? 0) + 1,
  );
}

export function readNodeCounter(node: Node, counter: string): number {
  return (readKeptOnNode(node, `counter/${counter}`) as number | undefined) ?? 0;
}
