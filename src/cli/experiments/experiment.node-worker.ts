/** A Node worker thread as a pool worker, running the same experiment host as the page. */

import { parentPort } from "node:worker_threads";
import { ensure } from "../../engine/base/index.ts";
import { createExperimentHost } from "../../host/experiment-host.ts";
import { loadSimd } from "../../host/load-simd.ts";
import { readResource } from "../../host/node/resources.ts";
import { progressReporter } from "../../host/remote-worker.ts";
import { serveCalls } from "../thread.ts";

await loadSimd();
serveCalls(
  createExperimentHost({
    report: progressReporter(ensure(parentPort, "this is a worker thread")),
    loadResource: (name) => Promise.resolve(readResource(name)),
    nowMs: () => performance.now(),
  }),
);
