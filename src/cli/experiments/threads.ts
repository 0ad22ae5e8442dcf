/** Node worker threads for the experiment pool. */

import type { ExperimentWorker } from "../../host/experiment-pool.ts";
import { startRemote } from "../thread.ts";

export function startExperimentThread(): ExperimentWorker {
  return startRemote("experiment.node-worker.js");
}
