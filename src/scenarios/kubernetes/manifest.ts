/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "kubernetes",
  title: "Kubernetes",
  platformFeature: {
    id: "kubernetes",
    title: "Kubernetes",
    summary: "Runs the nodes as pods, with probes, rollouts, drains and an autoscaler.",
    exclusive: ["whether a node is a pod or a device"],
  },
  scenarios: [
    {
      id: "kubernetes",
      title: "Kubernetes rollouts and drains",
      chapter: "raft",
      summary:
        "The platform runs as a StatefulSet. Does its Raft quorum survive a rolling update or a drain?",
      question: "Does a cluster keep its majority while Kubernetes replaces its pods one by one?",
      keywords: ["k8s", "readiness probe", "PodDisruptionBudget", "autoscaling", "container orchestration"],
      position: 92,
      mainParameters: ["readinessProbe", "disruptionBudget", "maxUnavailable"],
      defaultSpeed: 1,
      opensWith: "pods",
      provides: ["platform"],
      preset: { nodes: 5 },
    },
  ],
  pages: [
    {
      id: "pods",
      title: "Pods",
      hint: "Rolling update, drain, autoscaling and manifests",
      icon: "M10 2.5l6.5 3.5v8L10 17.5 3.5 14V6zM3.5 6l6.5 3.5L16.5 6M10 9.5v8",
    },
  ],
} as const satisfies FolderManifest;
