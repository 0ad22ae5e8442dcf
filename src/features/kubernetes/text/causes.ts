/** What Why? answers for the control plane's events. It acts on timers, so the trace does not lead to their causes. */

import type { EventName } from "../../../engine/kernel/index.ts";
import type { DomainEvent, EventWith } from "../../../engine/world/domain-log.ts";
import type { CauseSearch, EventMessage } from "../../../engine/world/messages.ts";
import { podName } from "../model/names.ts";

type Rule<Name extends EventName = EventName> = NonNullable<EventMessage<DomainEvent<Name>>["cause"]>;

const ENDINGS = ["k8s.pod_deleted", "k8s.liveness_failed"] as const;
const STARTS = ["k8s.pod_ready", "k8s.container_restarted"] as const;

/** The nodes of all pods, or of the one with this name. */
function nodesOf({ world }: CauseSearch, pod?: string): readonly number[] {
  return world.nodes.flatMap(({ index }) => (pod === undefined || podName(index) === pod ? index : []));
}

/** The newest of these events about the pod, unless the pod has been Ready or restarted since. */
function sinceStart(
  past: CauseSearch,
  pod: string,
  names: readonly EventWith<"pod">["name"][],
): DomainEvent | undefined {
  const newest = past.event([...names, ...STARTS], { pod });
  return newest !== undefined && names.includes(newest.name) ? newest : undefined;
}

export const whyDeleted: Rule<"k8s.pod_deleted"> = (event, past) => {
  const { cause } = event.data;
  if (cause === "scale_down") return past.event(["k8s.scaled"]);
  return past.input(cause === "update" ? "roll_out_pods" : "drain_workers");
};

export const whyRestarted: Rule<"k8s.container_restarted"> = (event, past) => {
  const { pod } = event.data;
  return sinceStart(past, pod, ENDINGS) ?? past.fault(nodesOf(past, pod));
};

export const whyReady: Rule<"k8s.pod_ready"> = (event, past) => {
  const { pod } = event.data;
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
