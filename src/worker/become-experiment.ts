/** Turns a worker into a pool worker, which computes experiment requests one at a time. */

import { expose } from "comlink";
import { createExperimentHost } from "./experiment-host.ts";
import { progressReporter } from "./remote-worker.ts";
import { loadResource } from "./resources.ts";

export function begin(): void {
  expose(
    createExperimentHost({ report: progressReporter(self), loadResource, nowMs: () => performance.now() }),
  );
}
