/** Starts a pool worker. In its own file, so that the page loads it only on demand. */

import type { ExperimentWorker } from "./experiment-pool.ts";
import type { Parameters } from "./protocol.ts";
import { connect, threadOf } from "./remote-worker.ts";
import { startRoleWorker } from "./start-role-worker.ts";

export function startExperimentWorker(parameters: Parameters | undefined): ExperimentWorker {
  return connect(threadOf(startRoleWorker("experiment", parameters)));
}
