/** Node worker threads for the experiment pool. */

import { setFlagsFromString } from "node:v8";
import type { ExperimentWorker } from "#worker/experiment-pool.ts";
import { startRemote } from "../thread.ts";

/**
 * How far a heap may grow between two full collections. V8 allows up to 300%, and a worker then holds many finished runs, each of
 * which is garbage. A limit on the heap's size would also collect sooner, but would make a large run fail.
 */
const HEAP_GROWTH_PERCENT = 50;

export function startExperimentThread(): ExperimentWorker {
  setFlagsFromString(`--heap-growing-percent=${HEAP_GROWTH_PERCENT}`);
  return startRemote("experiment.node-worker.js");
}
