/**
 * Starts the simulation worker, so that only this layer names its file. The built page starts the first one earlier
 * (tools/build/page-plugins.mjs).
 */

import { serveAttachments } from "./attachments/serve.ts";

declare global {
  var earlyWorker: Worker | undefined;
}

export function startSimWorker(): Worker {
  const early = globalThis.earlyWorker;
  globalThis.earlyWorker = undefined;
  if (early === undefined)
    return serveAttachments(
      new Worker(new URL("./sim.worker.ts", import.meta.url), { type: "module", name: "simulation" }),
    );
  early.onerror = null;
  return serveAttachments(early);
}
