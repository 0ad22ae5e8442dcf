/**
 * The backend with a lookup cache and a metadata index in front of one table.
 *
 * Invariant: every write to a name invalidates its cache row in the same turn, so the TTL bounds how long a row is trusted,
 * not how stale an answer can be. Misses are not cached, so the cache is never larger than the registry.
 */

import type { Context } from "#beam/kernel/index.ts";
import {
  enterIndex,
  indexedKeys,
  leaveIndex,
  type MetadataIndex,
  type Place,
  type RegistryBackend,
  type RegistryEntry,
} from "../index.ts";
import { increment } from "../switching/route.ts";
import { bySerial, createPartitionedBackend } from "./partitioned-backend.ts";

/** Seeded bug: writes leave the cache as it is. */
const STALE_CACHE = "registry_stale_cache";

export const CACHE_TTL_US = 300_000_000;

const ENTRIES = "registry_optimised/entries";
const INDEX = "registry_optimised/index";
const CACHE = "registry_optimised/cache";

type Cached = readonly [entry: RegistryEntry, expiresUs: number];

const store = createPartitionedBackend("optimised", [ENTRIES]);

function indexOf(namespace: string): MetadataIndex {
  return { table: INDEX, prefix: JSON.stringify(namespace) };
}

function invalidate(ctx: Context, place: Place): void {
  if (!ctx.hasDefect(STALE_CACHE)) ctx.tableDelete(CACHE, place);
}

export const optimisedBackend: RegistryBackend<null> = {
  ...store,
  tables: [ENTRIES, INDEX, CACHE],

  find(ctx, _state, place) {
    const cached = ctx.tableGet(CACHE, place) as Cached | undefined;
    const isHit = cached !== undefined && ctx.now() < cached[1];
    increment(ctx, isHit ? "cache_hits" : "cache_misses");
    if (isHit) return cached[0];
    const entry = store.find(ctx, null, place);
    if (entry !== undefined) ctx.tablePut(CACHE, place, [entry, ctx.now() + CACHE_TTL_US]);
    return entry;
  },

  findByMetadata: (ctx, _state, namespace, wanted) =>
    indexedKeys(ctx, indexOf(namespace), wanted)
      .map((key) => store.find(ctx, null, [namespace, key]) as RegistryEntry)
      .sort(bySerial),

  // A free name has no cache row.
  insert(ctx, state, entry) {
    const [, other] = store.insert(ctx, null, entry);
    if (other === undefined) enterIndex(ctx, indexOf(entry.namespace), entry);
    return [state, other];
  },

  remove(ctx, state, place) {
    const [, found] = store.remove(ctx, null, place);
    if (found !== undefined) leaveIndex(ctx, indexOf(place[0]), found);
    invalidate(ctx, place);
    return [state, found];
  },

  replaceMetadata(ctx, state, place, metadata) {
    const [, found] = store.replaceMetadata(ctx, null, place, metadata);
    if (found === undefined) return [state, undefined];
    leaveIndex(ctx, indexOf(place[0]), found);
    enterIndex(ctx, indexOf(place[0]), { ...found, metadata });
    invalidate(ctx, place);
    return [state, found];
  },
};
