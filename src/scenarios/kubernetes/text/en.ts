/** English sentences for the events of this feature. */

import type { EventName } from "#beam/kernel/index.ts";
import type { DomainEvent, EventWith } from "#beam/world/domain-log.ts";
import type { CauseSearch, EventMessage, MessagesFor } from "#beam/world/messages.ts";
import type { KUBERNETES_EVENTS } from "../model/events.ts";
import { podName } from "../model/names.ts";

// What Why? answers for the control plane's events. It acts on timers, so the trace does not lead to their causes.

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

const whyDeleted: Rule<"k8s.pod_deleted"> = (event, past) => {
  const { cause } = event.data;
  if (cause === "scale_down") return past.event(["k8s.scaled"]);
  return past.input(cause === "update" ? "roll_out_pods" : "drain_workers");
};

const whyRestarted: Rule<"k8s.container_restarted"> = (event, past) => {
  const { pod } = event.data;
  return sinceStart(past, pod, ENDINGS) ?? past.fault(nodesOf(past, pod));
};

const whyReady: Rule<"k8s.pod_ready"> = (event, past) => {
  const { pod } = event.data;
  return sinceStart(past, pod, [...ENDINGS, "k8s.container_restarted"]) ?? past.cure(nodesOf(past, pod));
};

const whyQuorumLost: Rule = (_, past) => {
  const ended = nodesOf(past)
    .flatMap((node) => sinceStart(past, podName(node), ENDINGS) ?? [])
    .sort((a, b) => a.atUs - b.atUs);
  return past.fault(nodesOf(past), "consensus") ?? ended.at(-1);
};

const whyQuorumRestored: Rule = (_, past) => {
  const newest = past.event([...STARTS, "k8s.quorum_lost"]);
  return newest?.name === "k8s.quorum_lost" ? past.cure(nodesOf(past)) : newest;
};

export const en = {
  "k8s.pod_deleted": {
    importance: 2,
    operator: {
      by: "cause",
      cases: { update: "The rolling update deletes pod {pod}.", eviction: "The drain evicts pod {pod}." },
      otherwise: "The StatefulSet removes pod {pod} to scale down.",
    },
    cause: whyDeleted,
  },
  "k8s.pod_ready": {
    importance: 2,
    operator: "Pod {pod} has become Ready.",
    cause: whyReady,
  },
  "k8s.container_restarted": {
    importance: 2,
    operator: "The container of pod {pod} was restarted ({restarts:restart|restarts} so far).",
    cause: whyRestarted,
  },
  "k8s.liveness_failed": {
    importance: 2,
    operator: "Pod {pod} failed {failures:liveness probe|liveness probes} in a row and is killed.",
    cause: ({ node }, past) => past.fault([node], "consensus"),
  },
  "k8s.rollout_finished": {
    importance: 2,
    operator:
      "Kubernetes has finished the rollout of revision {revision} after {durationUs}: all pods report Ready.",
    cause: (_, past) => past.input("roll_out_pods"),
  },
  "k8s.eviction_refused": { operator: "The disruption budget refuses to evict pod {pod} (HTTP 429)." },
  "k8s.drained": {
    importance: 2,
    operator: "Worker {worker} has been drained.",
    cause: (_, past) => past.input("drain_workers"),
  },
  "k8s.scaled": "The autoscaler goes from {before} to {replicas} replicas.",
  "k8s.quorum_lost": {
    importance: 3,
    operator: "The control plane hears from {voters:Raft voter|Raft voters}, fewer than a quorum.",
    cause: whyQuorumLost,
  },
  "k8s.quorum_restored": {
    importance: 3,
    operator: "The control plane hears from a quorum again, with {voters:Raft voter|Raft voters}.",
    cause: whyQuorumRestored,
  },
} satisfies MessagesFor<typeof KUBERNETES_EVENTS>;
