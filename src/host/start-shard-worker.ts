/** Starts a worker for one shard. */

import type { ShardCommand } from "./shard-server.ts";
import type { ShardWorker } from "./shards.ts";
import { type Listeners, listenTo, startRoleWorker } from "./start-role-worker.ts";
import type { WorkerLike } from "./worker-link.ts";

/** The thread starts with the "open" command, which says whether the world has a user's code. */
export function startShardWorker(): ShardWorker {
  const listeners: Listeners<unknown> = {};
  let worker: WorkerLike | undefined;
  return {
    post(message, transfer) {
      const command = message as ShardCommand;
      if (command.kind === "open")
        worker = listenTo(startRoleWorker("shard", command.order.parameters), listeners);
      worker?.postMessage(message, Array.from(transfer));
    },
    listen: (hear) => {
      listeners.onMessage = hear;
    },
    onDeath: (hear) => {
      listeners.onDeath = (cause) => hear(`a shard's worker failed: ${cause}`);
    },
    end: () => worker?.terminate(),
  };
}
