/** Domain events of a market. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const MARKET_EVENTS = {
  "market.round_settled": {
    description: "a round cleared: its units were allocated and paid for",
    importance: 1,
    measurements: ["round", "sold", "revenue"],
    metadata: ["rule"],
  },
  "market.round_void": {
    description: "a round was voided: no allocation and no payments",
    importance: 2,
    measurements: ["round"],
    metadata: ["reason"],
  },
  "market.rule_changed": {
    description: "the allocation rule changes from the next round on",
    importance: 3,
    measurements: [],
    metadata: ["rule"],
  },
  "market.agent_lies": {
    description: "an agent changed its bid shading; 0 per cent means truthful bidding",
    importance: 3,
    measurements: ["percent"],
    metadata: ["agent"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof MARKET_EVENTS> {}
}
