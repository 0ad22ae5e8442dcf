/** What the Telemetry page opens on: the vote, and what the students decided and drew. */

import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [],
  opensOn: ["ballots"],
  events: [
    "variables.proposal_decided",
    "classroom.students_decided",
    "classroom.digit_classified",
    "classroom.digit_unanswered",
  ],
});
