/** The events of the security console. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const SECURITY_EVENTS = {
  "security.denied": {
    description: "A request was refused by its signature or its principal's role.",
    importance: 3,
    measurements: [],
    metadata: ["principal", "request", "reason"],
  },
  "security.failed": {
    description: "A user's request through the console was refused, or got no answer.",
    importance: 2,
    measurements: [],
    metadata: ["principal", "reason"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SECURITY_EVENTS> {}
}
