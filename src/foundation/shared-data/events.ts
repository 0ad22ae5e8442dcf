/** Domain events of shared data. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "../telemetry/index.ts";

export const SHARED_DATA_EVENTS = {
  "shared_data.recovered": {
    description: "A data server has taken up again what its node had on disk.",
    importance: 2,
    measurements: ["items"],
    metadata: ["actor"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SHARED_DATA_EVENTS> {}
}
