/** Starts a worker for figures. In its own file, so that the page loads it only on demand. */

import { serveAttachments } from "./attachments/serve.ts";

export function startFigureWorker(): Worker {
  return serveAttachments(
    new Worker(new URL("./sim.worker.ts", import.meta.url), { type: "module", name: "figure" }),
  );
}
