/** What the Telemetry page opens on: the vote, the agents that take part, and what the protocol did. */

import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [],
  opensOn: ["ballots", "agents"],
  events: [
    "variables.proposal_decided",
    "protocol.representative_replaced",
    "protocol.coordinator_replaced",
    "protocol.tally_refused",
  ],
});
