/** Domain events of Comms. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const COMMS_EVENTS = {
  "comms.request_finished": {
    description: "An asynchronous request has ended. It feeds metrics only.",
    importance: 1,
    measurements: ["durationUs"],
    metadata: ["tag", "outcome"],
  },
  "comms.helper_crashed": {
    description: "The helper of an asynchronous request has crashed, and the caller was told.",
    importance: 2,
    measurements: [],
    metadata: ["reason"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof COMMS_EVENTS> {}
}
