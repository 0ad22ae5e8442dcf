/** Domain events of telemetry itself. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "./catalogue.ts";

export const TELEMETRY_EVENTS = {
  "telemetry.metrics_reset": {
    description: "all series of this node were emptied on request",
    importance: 2,
    measurements: ["series"],
    metadata: [],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof TELEMETRY_EVENTS> {}
}
