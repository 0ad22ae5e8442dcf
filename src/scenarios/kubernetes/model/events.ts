/** The domain events of the control plane and the kubelets. */

import type { EventsOf } from "#beam/kernel/index.ts";

export const KUBERNETES_EVENTS = {
  "k8s.pod_deleted": {
    description: "A pod is being deleted.",
    importance: 2,
    measurements: [],
    metadata: ["pod", "cause"],
  },
  "k8s.pod_ready": {
    description: "A pod has become Ready.",
    importance: 2,
    measurements: [],
    metadata: ["pod"],
  },
  "k8s.container_restarted": {
    description: "A pod's container has been restarted.",
    importance: 2,
    measurements: ["restarts"],
    metadata: ["pod"],
  },
  "k8s.liveness_failed": {
    description: "A liveness probe has reached its failure threshold.",
    importance: 2,
    measurements: ["failures"],
    metadata: ["pod"],
  },
  "k8s.rollout_finished": {
    description: "All pods run the newest revision and are Ready.",
    importance: 2,
    measurements: ["revision", "durationUs"],
    metadata: [],
  },
  "k8s.eviction_refused": {
    description: "The disruption budget has refused an eviction.",
    importance: 1,
    measurements: [],
    metadata: ["pod"],
  },
  "k8s.drained": {
    description: "A worker has no pod left.",
    importance: 2,
    measurements: ["worker"],
    metadata: [],
  },
  "k8s.scaled": {
    description: "The autoscaler has changed the number of replicas.",
    importance: 2,
    measurements: ["before", "replicas"],
    metadata: [],
  },
  "k8s.quorum_lost": {
    description: "Fewer than a majority of the Raft voters report.",
    importance: 3,
    measurements: ["voters"],
    metadata: [],
  },
  "k8s.quorum_restored": {
    description: "A majority of the Raft voters reports again.",
    importance: 3,
    measurements: ["voters"],
    metadata: [],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof KUBERNETES_EVENTS, { pod: string }> {}
}
