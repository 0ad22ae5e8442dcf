/** Domain events of locks and barriers. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const PRIMITIVE_EVENTS = {
  "lock.acquired": {
    description: "A process of this node holds a lock. token: larger than that of every holder before.",
    importance: 2,
    measurements: ["token"],
    metadata: ["lock", "pid"],
  },
  "lock.lost": {
    description: "The lease of a lock is over without a renewal; its holder is told.",
    importance: 3,
    measurements: ["token"],
    metadata: ["lock", "pid"],
  },
  "lock.freed": {
    description:
      "A node knows that a holder has no longer its lock. cause: released, or expired without a renewal.",
    importance: 1,
    measurements: ["token"],
    metadata: ["lock", "cause"],
  },
  "barrier.opened": {
    description: "As many as a barrier is for have come, and all go on.",
    importance: 2,
    measurements: ["parties"],
    metadata: ["barrier"],
  },
  "barrier.broken": {
    description: "One who waited at a barrier is gone or has given up, and the others are told.",
    importance: 3,
    measurements: ["waiting"],
    metadata: ["barrier"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof PRIMITIVE_EVENTS, { lock: string }> {}
}
