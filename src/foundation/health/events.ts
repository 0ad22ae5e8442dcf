/** Domain events of the health monitor. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const HEALTH_EVENTS = {
  "health.changed": {
    description: "A service has another health status.",
    importance: 2,
    measurements: [],
    metadata: ["service", "status", "reason"],
  },
  "health.restart_forced": {
    description: "A process has not answered for too long and is killed, so that its supervisor restarts it.",
    importance: 3,
    measurements: ["silentUs"],
    metadata: ["name"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof HEALTH_EVENTS> {}
}
