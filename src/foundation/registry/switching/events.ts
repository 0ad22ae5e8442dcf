/** Domain events of the managed registry. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../../telemetry/index.ts";

export const MANAGED_REGISTRY_EVENTS = {
  "registry.migration_started": {
    description:
      "Dual writes to a second backend have begun. cause: request, configuration, failover or rollback.",
    importance: 2,
    measurements: ["entries"],
    metadata: ["from", "to", "cause"],
  },
  "registry.cut_over": {
    description: "The new backend answers the reads.",
    importance: 3,
    measurements: ["entries", "compared", "durationUs"],
    metadata: ["from", "to", "cause"],
  },
  "registry.rolled_back": {
    description: "A migration was undone, and the old backend answers the reads.",
    importance: 3,
    measurements: [],
    metadata: ["from", "to", "reason"],
  },
  "registry.switch_refused": {
    description: "A switch, a rollback or a failover did not start.",
    importance: 3,
    measurements: [],
    metadata: ["reason"],
  },
  "registry.health_changed": {
    description: "The backend monitor's verdict on the active backend has changed.",
    importance: 2,
    measurements: [],
    metadata: ["backend", "status", "reason"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof MANAGED_REGISTRY_EVENTS> {}
}
