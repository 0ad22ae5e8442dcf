/** Domain events of alerts. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const ALERT_EVENTS = {
  "alerts.raised": {
    description: "a value was on the wrong side of its threshold for long enough: somebody is called",
    importance: 3,
    measurements: ["value", "threshold", "lastedUs"],
    metadata: ["rule", "subject", "title", "unit", "when"],
  },
  "alerts.resolved": {
    description: "the value of an open alert is back, or its subject is gone",
    importance: 1,
    measurements: ["lastedUs"],
    metadata: ["rule", "subject", "title"],
  },
  "alerts.silenced": {
    description: "for a while nobody is called for this",
    importance: 2,
    measurements: ["silentUs"],
    metadata: ["rule", "subject", "title"],
  },
  "alerts.threshold_changed": {
    description: "a rule has another threshold; all others stay as they are",
    importance: 2,
    measurements: ["threshold"],
    metadata: ["rule", "title", "unit"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof ALERT_EVENTS> {}
}
