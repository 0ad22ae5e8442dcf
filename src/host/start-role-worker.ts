/** Starts a worker other than the simulation's: a sandbox if the run has a user's code, else an ordinary one. */

import { serveAttachments } from "./attachments/serve.ts";
import { explained, NOT_LOADED } from "./load-code.ts";
import type { Parameters } from "./protocol.ts";
import type { SandboxRole } from "./sandbox/protocol.ts";
import { Sandbox } from "./sandbox/sandbox.ts";
import { codeIn } from "./user-code.ts";
import type { WorkerLike } from "./worker-link.ts";

export function startRoleWorker(
  role: Exclude<SandboxRole, "simulation">,
  parameters: Parameters = {},
): WorkerLike {
  if (codeIn(parameters) !== undefined) return new Sandbox(role, parameters);
  return serveAttachments(startPlainWorker(role));
}

export function startPlainWorker(role: SandboxRole | "program"): Worker {
  return new Worker(new URL("./sim.worker.ts", import.meta.url), { type: "module", name: role });
}

export interface Listeners<M> {
  onMessage?: (message: M) => void;
  onDeath?: (cause: string) => void;
}

export function listenTo<M>(worker: WorkerLike, listeners: Listeners<M>): WorkerLike {
  worker.addEventListener("message", (event) => listeners.onMessage?.((event as MessageEvent<M>).data));
  worker.addEventListener("error", (event) => {
    event.preventDefault();
    // The event has no message if the worker's script could not be fetched.
    void explained((event as ErrorEvent).message || NOT_LOADED).then((cause) => listeners.onDeath?.(cause));
  });
  return worker;
}
