/** Starts a pool worker. In its own file, so that the page loads it only on demand. */

import { serveAttachments } from "./attachments/serve.ts";
import type { ExperimentAnswer } from "./experiment-host.ts";
import type { ExperimentWorker } from "./experiment-pool.ts";

export function startExperimentWorker(): ExperimentWorker {
  const worker = new Worker(new URL("./sim.worker.ts", import.meta.url), {
    type: "module",
    name: "experiment",
  });
  serveAttachments(worker);
  return {
    post: (call) => worker.postMessage(call),
    listen: (hear) => {
      worker.onmessage = ({ data }: MessageEvent<ExperimentAnswer>) => hear(data);
    },
    onDeath: (hear) => {
      worker.onerror = (event) => {
        event.preventDefault();
        hear(event.message === undefined || event.message === "" ? "it failed to start" : event.message);
      };
    },
    end: () => worker.terminate(),
  };
}
