/** The Kubernetes objects that the simulated cluster stands for, with unscaled times. */

import { PROBE_TIMEOUT_SECONDS, type Settings, TERMINATION_GRACE_SECONDS } from "./model/settings.ts";

const NAME = "mabeam";
const LABELS = { "app.kubernetes.io/name": NAME };
const SELECTOR = { matchLabels: LABELS };
const PORTS = { http: 4000, epmd: 4369, distribution: 9100 };

export const PLACEHOLDER_IMAGE = "registry.example.com/mabeam:1.0.0";

const WITHOUT_GATE = [
  "Assumes that the feature gate MaxUnavailableStatefulSet is off. A rolling update then replaces a pod even while",
  "pods of a lower ordinal are down, whatever the disruption budget says, and can lose Raft's quorum.",
];
const WITH_GATE = [
  "Needs --feature-gates=MaxUnavailableStatefulSet=true on kube-apiserver and kube-controller-manager. Without it, a",
  "rolling update replaces a pod even while pods of a lower ordinal are down, and can lose Raft's quorum.",
];

function object(apiVersion: string, kind: string, spec: Yaml): Yaml {
  return { apiVersion, kind, metadata: { name: NAME, labels: LABELS }, spec };
}

function containerOf(settings: Settings, image: string): Yaml {
  const { probePeriodSeconds: periodSeconds, failureThreshold } = settings;
  const timing = { periodSeconds, timeoutSeconds: PROBE_TIMEOUT_SECONDS, failureThreshold };
  const get = (path: string) => ({ httpGet: { path, port: "http" } });
  const readiness = settings.readinessProbe === "port" ? { tcpSocket: { port: "http" } } : get("/readyz");
  return {
    name: NAME,
    image,
    ports: Object.entries(PORTS).map(([name, containerPort]) => ({ name, containerPort })),
    env: [{ name: "RAFT_VOTERS", value: String(settings.voters) }],
    ...(settings.readinessProbe !== "none" && { readinessProbe: { ...readiness, ...timing } }),
    livenessProbe: { ...get("/livez"), initialDelaySeconds: settings.livenessDelaySeconds, ...timing },
    volumeMounts: [{ name: "data", mountPath: "/var/lib/mabeam" }],
  };
}

function statefulSetOf(settings: Settings, image: string): Yaml {
  const podAffinityTerm = { labelSelector: SELECTOR, topologyKey: "kubernetes.io/hostname" };
  const spread = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
  const volume = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  // No `replicas`: applying the file again would override the autoscaler.
  return object("apps/v1", "StatefulSet", {
    serviceName: NAME,
    // With OrderedReady, the first pod would wait for a quorum that needs the second.
    podManagementPolicy: "Parallel",
    // Without a partition, a pod that is evicted during a rollout comes back at the old revision.
    updateStrategy: { type: "RollingUpdate", rollingUpdate: { partition: 0 } },
    selector: SELECTOR,
    template: {
      metadata: { labels: LABELS },
      spec: {
        terminationGracePeriodSeconds: TERMINATION_GRACE_SECONDS,
        affinity: { podAntiAffinity: spread },
        containers: [containerOf(settings, image)],
      },
    },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: volume }],
  });
}

function autoscalerOf(settings: Settings): Yaml {
  const target = {
    type: "AverageValue",
    averageValue: `${Math.round(settings.targetTasksPerSecond * 1_000)}m`,
  };
  return object("autoscaling/v2", "HorizontalPodAutoscaler", {
    scaleTargetRef: { apiVersion: "apps/v1", kind: "StatefulSet", name: NAME },
    minReplicas: settings.voters,
    maxReplicas: settings.maxReplicas,
    metrics: [{ type: "Pods", pods: { metric: { name: "training_tasks_per_second" }, target } }],
    behavior: { scaleDown: { stabilizationWindowSeconds: settings.stabilizationSeconds } },
  });
}

/** No real pod has run from these manifests. They assume an image that serves the probes, and a metrics adapter. */
export function manifestsOf(settings: Settings, image = PLACEHOLDER_IMAGE): string {
  const { maxUnavailable } = settings;
  const objects = [
    // Members have to find each other before any of them can be Ready.
    object("v1", "Service", {
      clusterIP: "None",
      publishNotReadyAddresses: true,
      selector: LABELS,
      ports: Object.entries(PORTS).map(([name, port]) => ({ name, port })),
    }),
    statefulSetOf(settings, image),
    ...(maxUnavailable === null
      ? []
      : [object("policy/v1", "PodDisruptionBudget", { maxUnavailable, selector: SELECTOR })]),
    autoscalerOf(settings),
  ];
  const header = [
    "Exported by MABEAM Live. The image, its ports, /readyz, /livez and the metric are yours to provide.",
    ...(settings.hasMaxUnavailableGate ? WITH_GATE : WITHOUT_GATE),
  ];
  return `${header.map((line) => `# ${line}\n`).join("")}${objects.map(toYaml).join("---\n")}`;
}

// Writes block-style YAML. Keys are the caller's own, and collections are never empty.

type Yaml = string | number | boolean | readonly Yaml[] | { readonly [key: string]: Yaml };

const PLAIN = /^[A-Za-z/][\w./-]*$/;
/** YAML 1.1, which kubectl reads, takes these for booleans or null. */
const RESERVED = /^(y|n|yes|no|on|off|true|false|null)$/i;

function toYaml(value: Yaml): string {
  return `${linesOf(value).join("\n")}\n`;
}

function linesOf(value: Yaml): readonly string[] {
  if (typeof value !== "object")
    return [
      typeof value === "string" && PLAIN.test(value) && !RESERVED.test(value) ? value : JSON.stringify(value),
    ];
  if (Array.isArray(value))
    return value.flatMap((item) => linesOf(item).map((line, index) => `${index === 0 ? "-" : " "} ${line}`));
  return Object.entries(value).flatMap(([key, item]) =>
    typeof item === "object"
      ? [`${key}:`, ...linesOf(item).map((line) => `  ${line}`)]
      : `${key}: ${linesOf(item)[0]}`,
  );
}
