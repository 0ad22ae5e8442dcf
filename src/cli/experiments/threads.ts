/** Node worker threads for the experiment pool, and their resource use. */

import { Worker } from "node:worker_threads";
import { isCalm, watchNeighbours } from "../../dev/commands/bench/neighbours.ts";
import type { Taken } from "../../dev/commands/experiments/pool-speed.ts";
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

export function watchProcess(): () => Taken {
  const othersShare = watchNeighbours();
  const before = process.cpuUsage();
  const startedMs = performance.now();
  return () => {
    const ms = performance.now() - startedMs;
    const { user, system } = process.cpuUsage(before);
    return { ms, cpuMs: (user + system) / 1_000, isCalm: isCalm(othersShare()) };
  };
}
