/**
 * The route, which says where operations go, and the counters. Both are in public tables of `registry_tables`, so callers,
 * the server and the monitor share one copy and a restart of the server does not interrupt a migration.
 */

import type { Context, Node, Term } from "#beam/kernel/index.ts";
import type { Access, BackendName, RegistryEntry } from "../index.ts";

export const ROUTE_TABLE = "registry_route";
export const COUNTERS_TABLE = "registry_counters";

export type MigrationCause = "request" | "configuration" | "failover" | "rollback";

/** Writes go to both backends in every phase. Reads are answered by `from`, and by `to` after the cut-over. */
export type Migration = {
  readonly from: BackendName;
  readonly to: BackendName;
  readonly cause: MigrationCause;
  readonly phase: "copying" | "comparing" | "cut_over";
  readonly startedUs: number;
  readonly phaseStartedUs: number;
  readonly copied: number;
  readonly total: number;
};

export type BackendHealth = {
  readonly status: "healthy" | "degraded" | "unhealthy";
  /** Empty when healthy. */
  readonly reason: string;
  /** Consecutive failed checks. */
  readonly failures: number;
};

export const HEALTHY_BACKEND: BackendHealth = { status: "healthy", reason: "", failures: 0 };

export type Route = {
  readonly active: BackendName;
  /** What the configuration asked for last. A request or a failover can make another backend active. */
  readonly configured: BackendName;
  /** Where a rollback leads after a migration has ended. */
  readonly previous: BackendName | null;
  readonly migration: Migration | null;
  readonly health: BackendHealth;
  /** Fault injection: this backend refuses new entries. */
  readonly sick: BackendName | null;
};

export type Counter =
  | `operations/${BackendName}`
  | `${"requests" | "arrivals"}/${Access}`
  | "serial"
  | "refused"
  | "cache_hits"
  | "cache_misses"
  | "compared"
  | "mismatches";

/** Undefined from the death of the tables' owner until the server has started again. */
export function getRoute(ctx: Context): Route | undefined {
  return ctx.tableExists(ROUTE_TABLE) ? (ctx.tableGet(ROUTE_TABLE, "route") as Route | undefined) : undefined;
}

export function putRoute(ctx: Context, route: Route): void {
  ctx.tablePut(ROUTE_TABLE, "route", route);
}

export function readRoute(node: Node): Route | undefined {
  return node.tables.get(ROUTE_TABLE)?.rows.get("route") as Route | undefined;
}

/** The second backend that gets every write, if any. */
export function shadowOf({ active, migration }: Route): BackendName | undefined {
  if (migration === null) return undefined;
  return active === migration.from ? migration.to : migration.from;
}

/** Lets an invariant tell a removal from a loss. */
export function noteRemoval(ctx: Context, entry: RegistryEntry): void {
  ctx.tablePut(ROUTE_TABLE, "removed", entry as Term);
}

export function readLastRemoval(node: Node): RegistryEntry | undefined {
  return node.tables.get(ROUTE_TABLE)?.rows.get("removed") as RegistryEntry | undefined;
}

export function getCounter(ctx: Context, counter: Counter): number {
  return (ctx.tableGet(COUNTERS_TABLE, counter) as number | undefined) ?? 0;
}

/** Returns the new value. */
export function increment(ctx: Context, counter: Counter): number {
  const value = getCounter(ctx, counter) + 1;
  ctx.tablePut(COUNTERS_TABLE, counter, value);
  return value;
}
