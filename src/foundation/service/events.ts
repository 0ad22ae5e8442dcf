/** Domain events of the service behaviour. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const SERVICE_EVENTS = {
  "service.started": {
    description: "A service has started.",
    importance: 1,
    measurements: [],
    metadata: ["service"],
  },
  "service.dependency_ready": {
    description: "A service was told that one of its dependencies is available.",
    importance: 1,
    measurements: [],
    metadata: ["service", "dependency"],
  },
  "service.dependency_lost": {
    description: "A service was told that one of its dependencies has ended or stopped answering.",
    importance: 1,
    measurements: [],
    metadata: ["service", "dependency"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SERVICE_EVENTS> {}
}
