/** A managed registry as observers see it. */

import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { partitionedBackend } from "../backends/partitioned-backend.ts";
import { type BackendName, backendsIn, type RegistryEntry, readRegistry } from "../index.ts";
import { COMPARE_US, ROLLBACK_WINDOW_US } from "./migration.ts";
import { observerOf } from "./observer.ts";
import { clusterReads, readReplicas } from "./replicated-target.ts";
import { getCounter, type Migration, type Route, readRoute } from "./route.ts";

const ACCESSES = ["read", "write"] as const;

export interface RegistryStatus extends Route {
  readonly entries: number;
  /** Reads and writes that each backend has answered. All counters start again with `registry_tables`. */
  readonly operations: Readonly<Partial<Record<BackendName, number>>>;
  /** Reads and writes that callers have asked of the API. */
  readonly requests: number;
  /** How many of them have arrived at a backend, which counts them by itself. */
  readonly delegated: number;
  readonly refused: number;
  readonly cacheHits: number;
  readonly cacheMisses: number;
  /** Of the latest migration: lookups that asked both backends, and how many of them got two answers. */
  readonly compared: number;
  readonly mismatches: number;
  /** Of the migration's current phase, from 0 to 1. */
  readonly progress: number | null;
  /** Entries in each partition of the partitioned backend. */
  readonly partitions: readonly number[];
}

/** Undefined on a node without a running managed registry. */
export function readRegistryStatus(node: Node): RegistryStatus | undefined {
  const route = readRoute(node);
  if (route === undefined) return undefined;
  const ctx = observerOf(node);
  const backends = backendsIn(node.code).filter((name) => name !== "switchable");
  return {
    ...route,
    entries: readRegistry(node)?.entries.length ?? 0,
    operations: Object.fromEntries(backends.map((name) => [name, getCounter(ctx, `operations/${name}`)])),
    requests: sumBy(ACCESSES, (access) => getCounter(ctx, `requests/${access}`)),
    // The server also writes unasked, when it frees the name of a dead process.
    delegated: sumBy(ACCESSES, (access) =>
      Math.min(getCounter(ctx, `requests/${access}`), getCounter(ctx, `arrivals/${access}`)),
    ),
    refused: getCounter(ctx, "refused"),
    cacheHits: getCounter(ctx, "cache_hits"),
    cacheMisses: getCounter(ctx, "cache_misses"),
    compared: getCounter(ctx, "compared"),
    mismatches: getCounter(ctx, "mismatches"),
    progress: route.migration && progressOf(route.migration, ctx.now()),
    partitions: (partitionedBackend.tables ?? []).map((table) => ctx.tableSize(table)),
  };
}

/** What a lookup on this node finds in a cluster-wide namespace; undefined unless the replicated backend answers there. */
export function readClusterNames(node: Node, namespace: string): readonly RegistryEntry[] | undefined {
  const isShared = node.up && readRoute(node)?.active === "replicated" && readReplicas(node) !== undefined;
  return isShared ? clusterReads.list(observerOf(node), null, namespace) : undefined;
}

function progressOf({ phase, copied, total, phaseStartedUs }: Migration, nowUs: number): number {
  if (phase === "copying") return copied / Math.max(1, total);
  const share = (nowUs - phaseStartedUs) / (phase === "comparing" ? COMPARE_US : ROLLBACK_WINDOW_US);
  return Math.min(1, Math.max(0, share));
}
