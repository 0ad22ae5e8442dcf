/** Domain events of an exchange. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const EXCHANGE_EVENTS = {
  "exchange.traded": {
    description: "two orders matched, and units and credits changed hands",
    importance: 1,
    measurements: ["trade", "units", "price"],
    metadata: ["buyer", "seller"],
  },
  "exchange.resumed": {
    description: "a new matching engine recovered the order book",
    importance: 3,
    measurements: ["orders", "trades"],
    metadata: [],
  },
  "exchange.strategy_changed": {
    description: "a trader changed its pricing strategy",
    importance: 3,
    measurements: [],
    metadata: ["trader", "strategy"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof EXCHANGE_EVENTS> {}
}
