/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { COMMS_EVENTS } from "#mabeam/comms/index.ts";
import type { CALL_EVENTS, PLATFORM_EVENTS } from "#mabeam/platform/index.ts";
import type { PROTOCOL_EVENTS } from "#mabeam/protocols/index.ts";

export const en = {
  "agent.trial_finished": { operator: "{agent} tried {settings}; the verdict is {verdict}." },
  "agent.reconfigured": {
    // The agents adjust the validation interval themselves, which is no news.
    importance: ({ data }) => (data.path === "validation.interval_ms" ? undefined : 1),
    operator: "{agent} took {path:setting} = {value}, pushed by its config server.",
  },
  "roster.changed": {
    importance: 3,
    operator: {
      by: "verb",
      cases: {
        add: "{agent} was added to the team on {home}.",
        start: "{agent} is starting from its saved state.",
        stop: "{agent} is stopping and will not be restarted.",
        suspend: "{agent} is suspended: it neither trains nor votes.",
        resume: "{agent} trains and votes again.",
        migrate: "{agent} is moving to {home} with its state.",
        retire: "{agent} has retired from the team.",
      },
      otherwise: "The request to {verb} {agent} was committed.",
    },
  },
  "roster.request_refused": { importance: 3, operator: "The request was refused: {reason}." },
  "protocol.session_started": {
    operator: "{node} starts a {protocol} vote on proposal {number} with {participants:agent|agents}.",
  },
  "protocol.session_ended": {
    importance: ({ data }) => (data.status === "decided" ? undefined : 2),
    operator: {
      by: "status",
      cases: {
        decided: "The {protocol} vote on proposal {number} has decided after {durationUs}.",
        timed_out: "The {protocol} vote on proposal {number} has reached its deadline without a decision.",
        cancelled: "The {protocol} vote on proposal {number} was cancelled after {durationUs}.",
      },
      otherwise: "The {protocol} vote on proposal {number} has ended: the proposal is no longer open.",
    },
  },
  "protocol.representative_replaced":
    "The cluster of {previous} has not reported on proposal {number}, so {representative} now represents it.",
  "protocol.coordinator_lied": {
    importance: 3,
    operator: {
      by: "lie",
      cases: {
        stall: "The coordinator has the ballots on proposal {number}, and does not hand them on.",
        withhold:
          "The coordinator withholds ballots to defeat proposal {number}, which has {inFavour} in favour.",
      },
      otherwise:
        "The coordinator tries to {lie} ballots to pass proposal {number}, which has only {inFavour} in favour.",
    },
  },
  "protocol.coordinator_replaced": {
    importance: 3,
    operator:
      "The agents have voted on proposal {number}, but the coordinator has brought no valid verdict. Its standby takes over.",
  },
  "protocol.tally_refused": {
    importance: 3,
    operator: {
      by: "by",
      cases: { replicas: "The replicas refuse the coordinator's tally of proposal {number}: {reason}." },
      otherwise: "The Raft log refuses the coordinator's verdict on proposal {number}: {reason}.",
    },
  },
  "hot_call.finished": "The hot call {call} on {node} took {waitedUs} ({mode}).",
  "agent.data_used": "An agent on {node} began a task on {data} data.",
  "comms.request_finished": "A {tag} request on {node} ended after {durationUs}: {outcome}.",
  "comms.helper_crashed": {
    importance: 2,
    operator: "A Comms helper on {node} crashed ({reason}), and its caller got an error.",
  },
} as const satisfies MessagesFor<
  typeof CALL_EVENTS & typeof COMMS_EVENTS & typeof PLATFORM_EVENTS & typeof PROTOCOL_EVENTS
>;
