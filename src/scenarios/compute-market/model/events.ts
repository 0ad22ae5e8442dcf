/** Domain events of the economy. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/otp/index.ts";

export const ECONOMY_EVENTS = {
  "economy.round_settled": {
    description: "a round's slots, trades and payments were committed",
    importance: 1,
    measurements: ["round", "sold", "revenue"],
    metadata: [],
  },
  "economy.round_failed": {
    description: "a round ended without an outcome, and is held again",
    importance: 2,
    measurements: ["round"],
    metadata: ["reason"],
  },
  "economy.agent_penalised": {
    description: "an agent's reputation got a lasting penalty",
    importance: 3,
    measurements: [],
    metadata: ["agent", "offence"],
  },
  "economy.agent_fined": {
    description: "an incentive mechanism fined an agent",
    importance: 1,
    measurements: ["credits"],
    metadata: ["agent", "mechanism"],
  },
  "economy.prediction_resolved": {
    description: "the prediction market on a proposal paid out its pool",
    importance: 1,
    measurements: ["number", "pool"],
    metadata: ["outcome"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof ECONOMY_EVENTS> {}
}
