/** Domain events of the config server and its clients. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const CONFIG_EVENTS = {
  "config.updated": {
    description: "A config server has accepted a new value for a setting.",
    importance: 3,
    measurements: [],
    metadata: ["path", "value", "previous"],
  },
  "config.reset": {
    description:
      "A config server has set every setting back to its initial value; `changed` of them had another.",
    importance: 3,
    measurements: ["changed"],
    metadata: [],
  },
  "config.rejected": {
    description: "A config server has refused a change.",
    importance: 3,
    measurements: ["code"],
    metadata: ["path", "reason"],
  },
  "config.mode_changed": {
    description:
      "A client now reads its settings from the server (live), from its cache, or not at all (expired).",
    importance: 2,
    measurements: [],
    metadata: ["mode"],
  },
  "config.write_queued": {
    description: "A client keeps a change until the config server is available.",
    importance: 2,
    measurements: [],
    metadata: ["path", "value"],
  },
  "config.write_drained": {
    description: "The config server has accepted a change that was queued.",
    importance: 2,
    measurements: [],
    metadata: ["path", "value"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof CONFIG_EVENTS> {}
}
