/** Starts a worker for one shard. */

import { type Thread, threadOf } from "./remote-worker.ts";
import type { ShardCommand } from "./shard-server.ts";
import type { ShardWorker } from "./shards.ts";
import { startRoleWorker } from "./start-role-worker.ts";

/** The thread starts with the "open" command, which says whether the world has a user's code. */
export function startShardWorker(): ShardWorker {
  const listeners: { onMessage?: (message: unknown) => void; onDeath?: (cause: string) => void } = {};
  let thread: Thread | undefined;
  return {
    post(message, transfer) {
      const command = message as ShardCommand;
      if (command.kind === "open") {
        thread = threadOf(startRoleWorker("shard", command.order.parameters));
        thread.listen((answer) => listeners.onMessage?.(answer));
        thread.onDeath((cause) => listeners.onDeath?.(`a shard's worker failed: ${cause}`));
      }
      thread?.post(message, transfer);
    },
    listen: (listener) => {
      listeners.onMessage = listener;
    },
    onDeath: (listener) => {
      listeners.onDeath = listener;
    },
    end: () => thread?.end(),
  };
}
