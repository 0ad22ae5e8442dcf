/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { KUBERNETES_EVENTS } from "../model/events.ts";

export const en = {
  "k8s.pod_deleted": {
    importance: 2,
    operator: {
      by: "cause",
      cases: { update: "The rolling update deletes pod {pod}.", eviction: "The drain evicts pod {pod}." },
      otherwise: "The StatefulSet removes pod {pod} to scale down.",
    },
  },
  "k8s.pod_ready": "Pod {pod} has become Ready.",
  "k8s.container_restarted": "The container of pod {pod} was restarted ({restarts:restart|restarts} so far).",
  "k8s.liveness_failed": "Pod {pod} failed {failures:liveness probe|liveness probes} in a row and is killed.",
  "k8s.rollout_finished":
    "Kubernetes has finished the rollout of revision {revision} after {durationUs}: all pods report Ready.",
  "k8s.eviction_refused": { operator: "The disruption budget refuses to evict pod {pod} (HTTP 429)." },
  "k8s.drained": "Worker {worker} has been drained.",
  "k8s.scaled": "The autoscaler goes from {before} to {replicas} replicas.",
  "k8s.quorum_lost": {
    importance: 3,
    operator: "The control plane hears from {voters:Raft voter|Raft voters}, fewer than a quorum.",
  },
  "k8s.quorum_restored": {
    importance: 3,
    operator: "The control plane hears from a quorum again, with {voters:Raft voter|Raft voters}.",
  },
} satisfies MessagesFor<typeof KUBERNETES_EVENTS>;
