/** What the server keeps: which backend it delegates to, that backend's state, and how many registrations there were. */

import type { Term } from "#beam/kernel/index.ts";
import type { BackendName } from "./backends/backend-module.ts";

export { PROCESS_REGISTRY } from "./backend.ts";

export type RegistryState = {
  readonly backend: BackendName;
  /** The backend's own state; nobody else looks into it. */
  readonly data: Term;
  readonly registrations: number;
};
