/** Starts a worker other than the simulation's: a sandbox if the run has a user's code, else an ordinary one. */

import { serveAttachments } from "./attachments/serve.ts";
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
