/** Events of the hot calls and of data loading. They are frequent, so they feed metrics only. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const CALL_EVENTS = {
  "hot_call.finished": {
    description: "A hot call has ended, as a blocking call or as its cure.",
    importance: 1,
    measurements: ["waitedUs"],
    metadata: ["call", "mode"],
  },
  "agent.data_used": {
    description: "An agent has begun a task, on fresh examples or on those of its last task.",
    importance: 1,
    measurements: [],
    metadata: ["data"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof CALL_EVENTS> {}
}
