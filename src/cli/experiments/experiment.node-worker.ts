/** A Node worker thread as a pool worker, running the same experiment host as the page. */

import { parentPort } from "node:worker_threads";
import { type ExperimentCall, serveExperiments } from "../../host/experiment-host.ts";
import { loadSimd } from "../../host/load-simd.ts";
import { readResource } from "../../host/node/resources.ts";

const serve = serveExperiments({
  post: (answer) => parentPort?.postMessage(answer),
  loadResource: (name) => Promise.resolve(readResource(name)),
  nowMs: () => performance.now(),
});

await loadSimd();
parentPort?.on("message", (call: ExperimentCall) => void serve(call));
