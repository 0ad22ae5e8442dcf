/** Node worker threads for a sharded world. */

import { type TransferListItem, Worker } from "node:worker_threads";
import type { ModeHost } from "../../host/mode-choice.ts";
import type { ShardWorker } from "../../host/shards.ts";

/** Beside the bundle of the program; see `entries` in tools/cli.mjs. */
const ENTRY = "shard.node-worker.js";

/**
 * Size of V8's young generation. All shards wait while one collects garbage, and the collector's helper threads take CPU
 * from the others, so a larger size pays off by making collections rarer.
 */
const YOUNG_MB = 192;

export function startThread(): ShardWorker {
  const resourceLimits = { maxYoungGenerationSizeMb: YOUNG_MB };
  const worker = new Worker(new URL(ENTRY, import.meta.url), { resourceLimits });
  let isEnded = false;
  return {
    post: (message, transfer) => worker.postMessage(message, transfer as readonly TransferListItem[]),
    listen: (hear) => void worker.on("message", hear),
    onDeath(hear) {
      worker.on("error", (error) => hear(error.message));
      worker.on("exit", (code) => {
        if (!isEnded) hear(`a thread exited with ${code}`);
      });
    },
    end() {
      isEnded = true;
      void worker.terminate();
    },
  };
}

/** The thread factory and clock for measuring sharded worlds in Node. */
export const THREADS: ModeHost = { startWorker: startThread, nowMs: () => performance.now() };
