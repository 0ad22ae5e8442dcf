/** What Why? answers for the control plane's events. It acts on timers, so the trace does not lead to their causes. */

import type { DomainEvent } from "../../../engine/world/domain-log.ts";
import type { CauseSearch, EventMessage } from "../../../engine/world/messages.ts";
import { podName } from "../model/names.ts";

type Rule = NonNullable<EventMessage["cause"]>;

const ENDINGS = ["k8s.pod_deleted", "k8s.liveness_failed"];
const STARTS = ["k8s.pod_ready", "k8s.container_restarted"];

function fieldsOf({ data }: DomainEvent): { readonly pod: string; readonly cause?: string } {
  return data as { readonly pod: string };
}

/** The nodes of all pods, or of the one with this name. */
function nodesOf({ world }: CauseSearch, pod?: string): readonly number[] {
  return world.nodes.flatMap(({ index }) => (pod === undefined || podName(index) === pod ? index : []));
}

/** The newest of these events about the pod, unless the pod has been Ready or restarted since. */
function sinceStart(past: CauseSearch, pod: string, names: readonly string[]): DomainEvent | undefined {
  const newest = past.event([...names, ...STARTS], { pod });
  return newest !== undefined && names.includes(newest.name) ? newest : undefined;
}

export const whyDeleted: Rule = (event, past) => {
  const { cause } = fieldsOf(event);
  if (cause === "scale_down") return past.event(["k8s.scaled"]);
  return past.input(cause === "update" ? "roll_out_pods" : "drain_workers");
};

export const whyRestarted: Rule = (event, past) => {
  const { pod } = fieldsOf(event);
  return sinceStart(past, pod, ENDINGS) ?? past.fault(nodesOf(past, pod));
};

export const whyReady: Rule = (event, past) => {
  const { pod } = fieldsOf(event);
  return sinceStart(past, pod, [...ENDINGS, "k8s.container_restarted"]) ?? past.cure(nodesOf(past, pod));
};

export const whyQuorumLost: Rule = (_, past) => {
  const ended = nodesOf(past)
    .flatMap((node) => sinceStart(past, podName(node), ENDINGS) ?? [])
    .sort((a, b) => a.atUs - b.atUs);
  return past.fault(nodesOf(past), "consensus") ?? ended.at(-1);
};

export const whyQuorumRestored: Rule = (_, past) => {
  const newest = past.event([...STARTS, "k8s.quorum_lost"]);
  return newest?.name === "k8s.quorum_lost" ? past.cure(nodesOf(past)) : newest;
};
