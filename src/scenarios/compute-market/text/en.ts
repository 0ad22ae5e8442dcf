/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { ECONOMY_EVENTS } from "../model/events.ts";

export const en = {
  "economy.round_settled": { operator: "Round {round} sold {sold:slot|slots} for {revenue:credit|credits}." },
  "economy.round_failed": "Round {round} failed, because {reason}. It will be held again.",
  "economy.agent_penalised": {
    importance: 3,
    operator: {
      by: "offence",
      cases: {
        fraud: "{agent} was caught overstating its model. It loses half its stake, and reputation for good.",
      },
      otherwise: "{agent} was caught wash trading, and loses reputation for good.",
    },
  },
  "economy.agent_fined": {
    operator: {
      by: "mechanism",
      cases: {
        effort_revelation: "{agent} failed a spot check of its work, and pays {credits:credit|credits}.",
        collusion_resistance:
          "{agent} scored a model unlike the majority, and pays {credits:credit|credits}.",
        insurance:
          "{agent} claimed for an outage that the log does not show, and pays {credits:credit|credits}.",
        systemic_protection: "{agent} defaulted on a loan, and pays a penalty of {credits:credit|credits}.",
      },
      otherwise: "{agent} delivered an audit late, and pays {credits:credit|credits}.",
    },
  },
  "economy.prediction_resolved": {
    operator:
      "The prediction market on proposal {number} resolved as {outcome}, and paid out {pool:credit|credits}.",
  },
} satisfies MessagesFor<typeof ECONOMY_EVENTS>;
