/**
 * Starts the worker that runs what is in the picture. Only the bridge names its file; the page asks for it here. The built page
 * has started a first one before any of this was fetched (tools/page-plugins.mjs).
 */

declare global {
  var earlyWorker: Worker | undefined;
}

export function startSimWorker(): Worker {
  const early = globalThis.earlyWorker;
  globalThis.earlyWorker = undefined;
  if (early === undefined)
    return new Worker(new URL("./sim.worker.ts", import.meta.url), { type: "module", name: "simulation" });
  early.onerror = null;
  return early;
}
