/** Domain events of a search. */

import type { EventsOf } from "../../../../engine/kernel/index.ts";

export const SEARCH_EVENTS = {
  "search.improved": {
    description: "a team found a better value; lossPercent is its regret against the optimum",
    importance: 2,
    measurements: ["trials", "lossPercent"],
    metadata: ["team"],
  },
} as const;

declare module "../../../../engine/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SEARCH_EVENTS> {}
}
