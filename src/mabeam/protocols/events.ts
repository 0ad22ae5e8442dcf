/** Domain events of protocol sessions. */

import type { EventsOf } from "#beam/kernel/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";

export const PROTOCOL_EVENTS = {
  "protocol.session_started": {
    description: "the protocol engine has started a session to decide a proposal",
    importance: 1,
    measurements: ["number", "participants"],
    metadata: ["proposal", "protocol"],
  },
  "protocol.session_ended": {
    description: "a session has a result: decided, timed_out, cancelled or superseded",
    importance: 2,
    measurements: ["number", "durationUs"],
    metadata: ["proposal", "protocol", "status"],
  },
  "protocol.representative_replaced": {
    description: "a cluster has not reported in time, so its next member is asked to represent it",
    importance: 2,
    measurements: ["number"],
    metadata: ["proposal", "previous", "representative"],
  },
  "protocol.coordinator_lied": {
    description: "a corrupt PBFT coordinator claims a quorum that the ballots do not give",
    importance: 3,
    measurements: ["number", "inFavour"],
    metadata: ["proposal", "lie"],
  },
  "protocol.tally_refused": {
    description: "the PBFT replicas have refused the coordinator's ballots, or the Raft log its verdict",
    importance: 3,
    measurements: ["number"],
    metadata: ["proposal", "by", "reason"],
  },
  "protocol.coordinator_replaced": {
    description:
      "the agents have voted but the PBFT coordinator has brought no verdict, so its standby takes over",
    importance: 3,
    measurements: ["number"],
    metadata: ["proposal"],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof PROTOCOL_EVENTS> {}
}
