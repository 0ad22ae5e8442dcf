/** Node worker threads for the experiment pool. */

import { Worker } from "node:worker_threads";
import type { ExperimentAnswer } from "../../host/experiment-host.ts";
import type { ExperimentWorker } from "../../host/experiment-pool.ts";

/** Beside the bundle of the program; see `entries` in tools/cli.mjs. */
const ENTRY = "experiment.node-worker.js";

export function startExperimentThread(): ExperimentWorker {
  const worker = new Worker(new URL(ENTRY, import.meta.url));
  return {
    post: (call) => worker.postMessage(call),
    listen: (hear) => void worker.on("message", (answer: ExperimentAnswer) => hear(answer)),
    onDeath: (hear) => void worker.on("error", (error) => hear(error.message)),
    end: () => void worker.terminate(),
  };
}
