/** Domain events of a search. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const SEARCH_EVENTS = {
  "search.improved": {
    description: "a team found a better value; lossPercent is its regret against the optimum",
    importance: 2,
    measurements: ["trials", "lossPercent"],
    metadata: ["team"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof SEARCH_EVENTS> {}
}
