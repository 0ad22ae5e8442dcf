/** Domain events of a lane. They are rare, because individual calls are counted in the lane's metrics instead. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const LOAD_EVENTS = {
  "load.backlog_grew": {
    description: "the mailbox has grown tenfold since the last such event",
    importance: 2,
    measurements: ["waiting"],
    metadata: ["lane"],
  },
  "load.call_timed_out": {
    description: "the first call timed out; its request stays in the mailbox and will still be processed",
    importance: 3,
    measurements: ["sentUs", "waitedUs", "waiting"],
    metadata: ["lane"],
  },
  "load.call_lost": {
    description: "the first message was dropped because the mailbox was full",
    importance: 3,
    measurements: ["lost"],
    metadata: ["lane"],
  },
  "load.source_held": {
    description: "backpressure blocked a producer for the first time",
    importance: 3,
    measurements: ["heldUs"],
    metadata: ["lane"],
  },
  "load.setting_changed": {
    description: "a node confirmed a configuration change, whether or not it takes effect",
    importance: 3,
    measurements: [],
    metadata: ["setting"],
  },
  "load.left_unserved": {
    description: "a client timed out, for the first time since the last successful reply",
    importance: 3,
    measurements: ["waitedUs"],
    metadata: ["lane"],
  },
  "load.served_again": {
    description: "a client got a reply after others had timed out",
    importance: 3,
    measurements: ["left"],
    metadata: ["lane"],
  },
  "load.own_change_missed": {
    description:
      "the first read-your-writes violation: a client read an older value right after its own write",
    importance: 3,
    measurements: [],
    metadata: ["lane"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof LOAD_EVENTS> {}
}
