/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { KUBERNETES_EVENTS } from "../model/events.ts";
import { whyDeleted, whyQuorumLost, whyQuorumRestored, whyReady, whyRestarted } from "./causes.ts";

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
