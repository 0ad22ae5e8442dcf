/** Domain events of shared data. */

import type { EventsOf } from "../../../engine/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const SHARED_DATA_EVENTS = {
  "shared_data.recovered": {
    description: "A data server has taken up again what its node had on disk.",
    importance: 2,
    measurements: ["items"],
    metadata: ["actor"],
  },
} as const satisfies Catalogue;

declare module "../../../engine/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SHARED_DATA_EVENTS> {}
}
