/** Domain events of protocol sessions. */

import type { Catalogue } from "../../foundation/telemetry/index.ts";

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
} as const satisfies Catalogue;
