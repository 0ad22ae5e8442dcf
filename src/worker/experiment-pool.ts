/** The worker pool as experiments use it: each order ends in a `Reply`, and no worker runs two users' files of code. */

import type { ExperimentOrder, ExperimentOutcome } from "#analysis/experiments/order.ts";
import { err } from "#beam/base/index.ts";
import type { Progress } from "./experiment-host.ts";
import { explained, reasonOf } from "./load-code.ts";
import type { Parameters, Reply } from "./protocol.ts";
import { sandboxKeyOf } from "./user-code.ts";
import { createPool, type Pool, type PoolWorker } from "./worker-pool.ts";

export type ExperimentWorker = PoolWorker<ExperimentOrder, Reply<ExperimentOutcome>, Progress>;
export type ExperimentPool = Pool<ExperimentOrder, Reply<ExperimentOutcome>, Progress>;

/** The parameters say whether the worker must be a sandbox. */
export type StartExperimentWorker = (parameters: Parameters | undefined) => ExperimentWorker;

/** Leaves one processor for the page and its run, but uses at least two workers when there are two processors. */
export function poolSizeFor(processors: number): number {
  if (processors < 2) return 1;
  return Math.max(2, processors - 1);
}

function parametersOf(order: ExperimentOrder): Parameters | undefined {
  return "parameters" in order ? order.parameters : undefined;
}

export function createExperimentPool(start: StartExperimentWorker, size: number): ExperimentPool {
  const pool: ExperimentPool = createPool({
    size,
    start: (order: ExperimentOrder) => start(parametersOf(order)),
    keyOf: (order) => sandboxKeyOf(parametersOf(order)),
  });
  return {
    ...pool,
    run: (order, onProgress) =>
      pool.run(order, onProgress).then(
        async (reply) => (reply.ok ? reply : err(await explained(reply.error))),
        (error: unknown) => err(reasonOf(error)),
      ),
  };
}
