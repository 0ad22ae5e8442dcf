/**
 * Runs blocks of seeds, on a thread pool or on workers of other machines.
 *
 * Invariant: reports come in block order, so a campaign gives the same results on any number of threads; only its progress within
 * a time limit differs.
 */

import { setImmediate } from "node:timers/promises";
import { JobQueue } from "#api/node/job-queue.ts";
import { createPool } from "#worker/worker-pool.ts";
import { runOnWorkers } from "../nats/remote.ts";
import { startRemote } from "../thread.ts";
import { type Block, type BlockReport, carryOut } from "./block.ts";
import type { Plan } from "./plan.ts";

/** Receives each block's report. Returns false to skip the remaining blocks. */
export type Hear = (report: BlockReport, block: Block) => boolean;

/** With one thread, the blocks run on the calling thread. */
export async function employ(
  {
    threads,
    nats,
    parameters,
    count,
    scenarios,
  }: Pick<Plan, "threads" | "nats" | "parameters"> & Partial<Plan>,
  blocks: Iterable<Block>,
  hear: Hear,
): Promise<void> {
  if (nats !== undefined) {
    await runOnWorkers(
      nats,
      { jobs: blocks, scope: [count, scenarios], toRemote: (block) => ({ kind: "block", block }), hear },
      parameters,
    );
    return;
  }
  if (threads > 1) {
    await employThreads(threads, blocks, hear);
    return;
  }
  for (const block of blocks) {
    if (!hear(carryOut(block), block)) return;
    // Lets the process notice a closed pipe.
    await setImmediate();
  }
}

async function employThreads(threads: number, blocks: Iterable<Block>, hear: Hear): Promise<void> {
  const queue = new JobQueue(blocks, hear);
  const pool = createPool<Block, BlockReport>({
    size: threads,
    start: () => startRemote("block.node-worker.js"),
  });
  for (let lane = 0; lane < threads; lane++) queue.addLane(pool.run);
  try {
    await queue.ended;
  } finally {
    pool.rest();
  }
}
