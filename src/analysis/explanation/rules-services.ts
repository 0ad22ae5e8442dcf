/** The causes of restarts, failed health checks and alerts. */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { nodeIndexOf } from "../../engine/world/input.ts";
import { readServices } from "../../platform/cluster/index.ts";
import { lostDependencyReason } from "../../platform/foundation/health/index.ts";
import { numberOf, textOf } from "../narration/facts.ts";
import { lastOf, type Past, type Rule, type RuleOn, type Rules } from "./past.ts";
import { leaderSilence } from "./rules-cluster.ts";
import { objectiveMissed } from "./rules-tuning.ts";
import { cureBehind, faultBehind, faultOfProcess } from "./silence.ts";

const EVALUATION_US = 1_000_000;

function stalled<Field extends string>(name: Field): RuleOn<NoInfer<Field>> {
  return (event, past) =>
    faultOfProcess(past, { name: textOf(event, name), node: event.node, atUs: event.atUs });
}

const healthChanged: Rule<"health.changed"> = (event, past) => {
  const { node, atUs } = event;
  const reason = textOf(event, "reason");
  if (textOf(event, "status") === "healthy") return undefined;
  if (reason === "no leader") return leaderSilence(event, past);
  // The event names the dependency only in its reason. The service's specification has the candidates.
  const dependency = readServices(past.run.world.nodes)
    .find(({ name }) => name === event.data.service)
    ?.dependsOn.find((name) => reason === lostDependencyReason(name));
  if (dependency === undefined) return stalled("service")(event, past);
  return (
    lastOf(past, "health.changed", { node, service: dependency }) ??
    faultOfProcess(past, { name: dependency, node, atUs })
  );
};

/** The subject of an alert on health is a node, or a service on one: `n2`, `n1:config_server`. */
function subjectOf(
  event: DomainEvent<"alerts.raised" | "alerts.resolved">,
  { run }: Past,
): { readonly node: number | undefined; readonly service: string | undefined } {
  const [node = "", service] = textOf(event, "subject").split(":");
  return { node: nodeIndexOf(node, run.world.nodes.length), service };
}

const ALERTS: Readonly<Record<string, Rule<"alerts.raised">>> = {
  no_leader: leaderSilence,
  accuracy: objectiveMissed,
  served_accuracy: objectiveMissed,
  request_errors: objectiveMissed,
  request_latency: objectiveMissed,
  change_rolled_back: (_, past) => lastOf(past, "variables.rolled_back", { reason: "probation" }),
  proposal_stalled: (event, past) =>
    lastOf(past, "coordination.participant_suspected") ?? leaderSilence(event, past),
  search_stalled: (event, past) =>
    lastOf(past, "health.changed", { node: event.node, status: "unhealthy" }) ??
    lastOf(past, "coordination.participant_suspected") ??
    leaderSilence(event, past),
  restart_storm: ({ node }, past) => lastOf(past, "otp.child_restarted", { node }),
  agent_unresponsive: (event, past) =>
    faultOfProcess(past, { name: textOf(event, "subject").replace(/^.*:/, ""), atUs: event.atUs }),
  service_unhealthy: (event, past) => {
    const { node, service } = subjectOf(event, past);
    if (node === undefined) return undefined;
    if (service !== undefined) return lastOf(past, "health.changed", { node, service, status: "unhealthy" });
    const silence = { silent: node, observer: event.node, process: "health_monitor" };
    // An alert follows its condition by one evaluation or more, and the fault may have ended meanwhile.
    const sinceUs = event.atUs - numberOf(event, "lastedUs") - EVALUATION_US;
    return (
      faultBehind(past, { ...silence, atUs: event.atUs }) ??
      faultBehind(past, { ...silence, atUs: sinceUs }) ??
      "no_fault"
    );
  },
};

export const SERVICE_RULES: Rules = {
  "otp.child_restarted": (event, past) =>
    lastOf(past, "otp.child_terminated", { pid: textOf(event, "previous") }),
  "health.changed": healthChanged,
  "health.restart_forced": stalled("name"),
  "config.mode_changed": ({ node, atUs }, past) =>
    faultOfProcess(past, { name: "config_server", node, atUs }),
  "circuit.opened": (event, past) => faultOfProcess(past, { name: textOf(event, "name"), atUs: event.atUs }),
  "alerts.raised": (event, past) => {
    const rule = textOf(event, "rule");
    return Object.hasOwn(ALERTS, rule) ? ALERTS[rule]?.(event, past) : undefined;
  },
  "alerts.resolved": (event, past) => {
    const { node, service } = subjectOf(event, past);
    if (node === undefined || service !== undefined) return undefined;
    return cureBehind(past, { silent: node, observer: event.node, atUs: event.atUs });
  },
  "client.returned": (event, past) => {
    if (textOf(event, "outcome") === "ok" || lastOf(past, "raft.leader_elected") === undefined)
      return undefined;
    const cause = leaderSilence(event, past);
    return cause === "no_fault" ? undefined : cause;
  },
};
