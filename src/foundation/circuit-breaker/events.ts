/** Domain events of the circuit breakers. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const CIRCUIT_EVENTS = {
  "circuit.opened": {
    description: "too many calls have failed: further ones are refused at once",
    importance: 3,
    measurements: ["openUs"],
    metadata: ["name"],
  },
  "circuit.half_opened": {
    description: "a call is let through to see whether the service is back",
    importance: 1,
    measurements: [],
    metadata: ["name"],
  },
  "circuit.closed": {
    description: "the trials have succeeded: calls go through again",
    importance: 3,
    measurements: [],
    metadata: ["name"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof CIRCUIT_EVENTS> {}
}
