/** Domain events of an exchange. */

import type { DomainEvent } from "../../../engine/otp/index.ts";

export const EXCHANGE_EVENTS = {
  "exchange.traded": {
    description: "two orders have met: units and credits have changed hands",
    importance: 1,
    measurements: ["trade", "units", "price"],
    metadata: ["buyer", "seller"],
  },
  "exchange.resumed": {
    description: "a matching engine has taken over the book of the one before",
    importance: 3,
    measurements: ["orders", "trades"],
    metadata: [],
  },
  "exchange.strategy_changed": {
    description: "from now on a trader finds its prices in another way",
    importance: 3,
    measurements: [],
    metadata: ["trader", "strategy"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;
