/** Node worker threads for the experiment pool. */

import type { ExperimentAnswer } from "../../host/experiment-host.ts";
import type { ExperimentWorker } from "../../host/experiment-pool.ts";
import { startThread } from "../thread.ts";

export function startExperimentThread(): ExperimentWorker {
  return startThread<ExperimentAnswer>("experiment.node-worker.js");
}
