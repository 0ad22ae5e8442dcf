/** Sentences for the events of the Foundation's services. */

import { field } from "#analysis/narration/facts.ts";
import type { DeclaredMessages, EventMessages, MessagesFor } from "#beam/world/messages.ts";
import type { CONFIG_EVENTS } from "#foundation/config/index.ts";
import type { HEALTH_EVENTS } from "#foundation/health/index.ts";
import type { SERVICE_EVENTS } from "#foundation/service/index.ts";
import type { COORDINATION_HEALTH_EVENTS } from "#mabeam/coordination/index.ts";
import { REGISTRY_MESSAGES } from "#mabeam/platform/index.ts";

const SERVICE_MESSAGES = {
  "service.started": { operator: "The service {service} started on {node}." },
  "service.dependency_ready": { operator: "{service} on {node} can use {dependency}." },
  "service.dependency_lost": { operator: "{service} on {node} lost its dependency {dependency}." },
  "config.updated": {
    // The agents adjust the validation interval themselves as training goes on, which is no news.
    importance: (event) =>
      field(event, "path") === "validation.interval_ms" || field(event, "previous") === field(event, "value")
        ? undefined
        : 3,
    operator: "{node} changed the setting {path:setting} from {previous} to {value}.",
  },
  "config.reset": {
    importance: 3,
    operator: "{node} reset the configuration. Settings that return to their initial value: {changed}.",
  },
  "config.rejected": {
    importance: 3,
    operator: "{node} rejected a change of a setting: {reason} (error {code}).",
  },
  "config.mode_changed": {
    operator: {
      by: "mode",
      cases: {
        cache: "An agent on {node} cannot reach the config server and uses its cached settings.",
        expired: "An agent on {node} has no config server and no valid cache, and uses its default settings.",
      },
      otherwise: "An agent on {node} reads its settings from the config server again.",
    },
  },
  "config.write_queued": "{node} queued {path:setting} = {value} until its config server can take it.",
  "config.write_drained": "{node} applied the queued change {path:setting} = {value}.",
  "health.changed": {
    // Dependents turn degraded and healthy along with the service that failed; narrating that one is enough.
    importance: ({ data }) => (data.status === "unhealthy" ? 2 : undefined),
    operator: {
      by: "status",
      cases: { healthy: "{service} on {node} is healthy." },
      otherwise: "{service} on {node} is {status}: {reason}.",
    },
  },
  "health.restart_forced": {
    importance: 3,
    operator:
      "{name} on {node} did not answer for {silentUs} and was killed, so that its supervisor restarts it.",
  },
  "coordination.participant_suspected": {
    importance: 3,
    operator: "{agent} is suspected: its {owes} on proposal {number} has been missing for {silentUs}.",
  },
  "coordination.participant_answered": "The {owes} of {agent} on proposal {number} has come after all.",
} satisfies MessagesFor<
  typeof COORDINATION_HEALTH_EVENTS & typeof SERVICE_EVENTS & typeof CONFIG_EVENTS & typeof HEALTH_EVENTS
>;

/** These alerts are about conditions, so the built-in sentences with a value and a threshold do not fit. */
const ALERT_MESSAGES: DeclaredMessages = {
  "alerts.raised": { importance: 3, operator: "Alert raised by {node}: {title} ({subject:title})." },
  "alerts.resolved": {
    importance: 2,
    operator: "Alert resolved on {node} after {lastedUs}: {title} ({subject:title}).",
  },
};

export const FOUNDATION_MESSAGES: EventMessages = {
  ...SERVICE_MESSAGES,
  ...ALERT_MESSAGES,
  ...REGISTRY_MESSAGES,
};
