/** The Services tab's sentence, and the plain names of services and alerts. */

import { listed } from "#beam/base/index.ts";
import type { AlertRecord } from "#mabeam/platform/index.ts";
import type { TopicOutcome } from "../../../parts/picture/topic.tsx";
import { capitalised } from "../../shared/view/messages.ts";
import type { ServicesData } from "../view/assigns.ts";

/** "config_server" becomes "config server"; "agent_01" is a name and stays. */
export function plainWords(text: string): string {
  return text.replace(/_(?!\d)/g, " ").replace(/\bslo\b/g, "SLO");
}

export function serviceName(name: string): string {
  return capitalised(plainWords(name));
}

/** "n2:config_server" becomes "config server on n2". */
export function subjectOf({ subject }: AlertRecord): string {
  return plainWords(subject.replace(/^(n\d+):(.*)$/, "$2 on $1"));
}

/** Each node judges from what it can reach, so a cut-off node raises alerts about healthy ones: "as seen by n1 and n2 (cut off)". */
export function observersOf({ nodes }: AlertRecord, states: ServicesData["nodes"]): string {
  const names = nodes.toSorted((a, b) => a.length - b.length || a.localeCompare(b));
  const isCutOff = names.every((name) => states[Number(name.slice(1)) - 1] === "cut_off");
  return `as seen by ${listed(names)}${isCutOff ? " (cut off)" : ""}`;
}

function nameOf(alert: AlertRecord): string {
  return alert.subject === "cluster" ? `“${alert.title}”` : `on ${subjectOf(alert)}`;
}

export function healthOutcome({
  health,
  services,
  hung,
  fallback,
  fallbackTurns,
  alerts,
}: ServicesData): TopicOutcome {
  const { word, cause, causeKind, healthy, total } = health;
  const count =
    total === 0
      ? "No service runs, so there are no health checks"
      : `${healthy} of ${total} service instances pass their health checks`;
  if (word === "Starting") return { tone: "pending", text: "The services are starting." };
  const stuck = services.find(({ pid }) => hung.some((one) => one.pid === pid));
  const hang = stuck && `${plainWords(stuck.name)} on ${stuck.node} hangs`;
  if (cause !== null) {
    const onCache = fallback.cache + fallback.expired;
    const effect = onCache === 0 ? "" : ` Agents that carry on with cached or default settings: ${onCache}.`;
    const isRegistryDown = services.some(
      ({ name, reason }) => name === "process_registry" && reason === "not answering",
    );
    const bypass =
      isRegistryDown && fallbackTurns > 0 ? ` Trial turns taken with cached lookups: ${fallbackTurns}.` : "";
    const search = causeKind === "search" ? ` ${capitalised(cause)}.` : bypass;
    const isOutage = causeKind === "quorum" || causeKind === "nodes" || causeKind === "leader";
    const why = hang && !isOutage ? hang : plainWords(cause);
    return {
      tone: word === "Degraded" ? "warning" : "bad",
      text: `${word}: ${why}. ${count}.${hang ? search : ""}${effect}`,
    };
  }
  if (hang) return { tone: "pending", text: `${capitalised(hang)}. No health check has failed yet.` };
  return alerts[0] === undefined
    ? { tone: "neutral", text: `Healthy: all ${total} service instances pass their health checks.` }
    : {
        tone: "good",
        text: `Healthy again: ${count}, and the alert ${nameOf(alerts[0])} has resolved.`,
      };
}
