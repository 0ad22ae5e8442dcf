/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { WORKLOAD_EVENTS } from "../model/events.ts";

export const en = {
  "orchestration.changed": "The agents set the {variable} to {value} ({reason}).",
  "orchestration.failed": { operator: "A round on the {variable} failed with {error}: {detail}." },
  "pool.agent_changed": "The pool manager {change} {agent}.",
  "pool.quota_changed": "The quota level of {agent} is now {level}: {usage}.",
  "pool.request_refused": "The pool manager refused a request: {reason}.",
  "balancer.jobs_dropped": "The load balancer of {node} is dropping jobs that no agent could take in time.",
} satisfies MessagesFor<typeof WORKLOAD_EVENTS>;
