/** Starts a pool worker. In its own file, so that the page loads it only on demand. */

import type { ExperimentAnswer } from "./experiment-host.ts";
import type { ExperimentWorker } from "./experiment-pool.ts";
import { explained } from "./load-code.ts";
import { type Listeners, listenTo, startRoleWorker } from "./start-role-worker.ts";
import { sandboxKeyOf } from "./user-code.ts";
import type { WorkerLike } from "./worker-link.ts";

/** The thread starts with the first request, and is replaced when a request has other code. */
export function startExperimentWorker(): ExperimentWorker {
  const listeners: Listeners<ExperimentAnswer> = {};
  let current: { readonly key: string; readonly worker: WorkerLike } | undefined;
  return {
    post(call) {
      const parameters = "parameters" in call.order ? call.order.parameters : {};
      const key = sandboxKeyOf(parameters);
      if (current?.key !== key) {
        current?.worker.terminate();
        current = { key, worker: listenTo(startRoleWorker("experiment", parameters), listeners) };
      }
      current.worker.postMessage(call);
    },
    listen: (hear) => {
      listeners.onMessage = async (answer) =>
        hear(answer.kind === "failed" ? { ...answer, error: await explained(answer.error) } : answer);
    },
    onDeath: (hear) => {
      listeners.onDeath = hear;
    },
    end: () => current?.worker.terminate(),
  };
}
