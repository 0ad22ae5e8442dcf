/** Domain events of a market. */

import type { DomainEvent } from "../../../engine/otp/index.ts";

export const MARKET_EVENTS = {
  "market.round_settled": {
    description: "the units of a round were given out and paid for",
    importance: 1,
    measurements: ["round", "sold", "revenue"],
    metadata: ["rule"],
  },
  "market.round_void": {
    description: "a round came to nothing: nobody gets a unit and nobody pays",
    importance: 2,
    measurements: ["round"],
    metadata: ["reason"],
  },
  "market.rule_changed": {
    description: "from the next round on another rule says who gets what",
    importance: 3,
    measurements: [],
    metadata: ["rule"],
  },
  "market.agent_lies": {
    description:
      "from now on an agent says that its jobs are worth less than they are; 0 per cent: the truth",
    importance: 3,
    measurements: ["percent"],
    metadata: ["agent"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;
