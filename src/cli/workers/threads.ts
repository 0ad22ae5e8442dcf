/** Node worker threads for a sharded world. */

import type { ModeHost } from "../../host/mode-choice.ts";
import type { ShardWorker } from "../../host/shards.ts";
import { startThread } from "../thread.ts";

/**
 * Size of V8's young generation. All shards wait while one collects garbage, and the collector's helper threads take CPU
 * from the others, so a larger size pays off by making collections rarer.
 */
const YOUNG_MB = 192;

export function startShardThread(): ShardWorker {
  return startThread("shard.node-worker.js", { resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB } });
}

/** The thread factory and clock for measuring sharded worlds in Node. */
export const THREADS: ModeHost = { startWorker: startShardThread, nowMs: () => performance.now() };
