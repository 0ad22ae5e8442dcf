/** A thread of Node that holds one shard of a world. */

import { readFileSync } from "node:fs";
import {
  parentPort,
  receiveMessageOnPort,
  type MessagePort as ThreadPort,
  type TransferListItem,
} from "node:worker_threads";
import { loadSimd } from "../../host/load-simd.ts";
import { serveShard, type Wire } from "../../host/shard-server.ts";
import { inheritCode } from "../code-file.ts";

function wireOf(port: ThreadPort): Wire {
  return {
    post: (message, transfer) => port.postMessage(message, transfer as readonly TransferListItem[]),
    listen: (hear) => void port.on("message", hear),
    take: () => (receiveMessageOnPort(port) as { readonly message: unknown } | undefined)?.message,
  };
}

/** CPU time of this thread, which only Linux reports. */
function threadTimeMs(): number | undefined {
  try {
    return Number(readFileSync("/proc/thread-self/schedstat", "utf8").split(" ")[0]) / 1e6;
  } catch {
    return undefined;
  }
}

await loadSimd();
await inheritCode();
if (parentPort !== null) {
  serveShard({
    wire: wireOf(parentPort),
    nowMs: () => performance.now(),
    cpuMs: threadTimeMs,
    wireOf: (port) => wireOf(port as unknown as ThreadPort),
  });
}
