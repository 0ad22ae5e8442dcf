/** Names and types that the actions and the catalog need without loading the model. */

/** The id of the feature, whose extra node is the control plane. */
export const KUBERNETES = "kubernetes";

export const CONTROL_PLANE = "control_plane";
export const KUBELET = "kubelet";

/**
 * `caught_up`: its Raft member completes a linearizable read, and the features' readiness checks pass. `port`: the container
 * accepts connections. `none`: the container runs.
 */
export const PROBES = ["caught_up", "port", "none"] as const;
export type Probe = (typeof PROBES)[number];

export const PROBE_NAMES: Readonly<Record<Probe, string>> = {
  caught_up: "the Raft probe",
  port: "the port probe",
  none: "no probe",
};

export const PODS_MAX = 12;

/** Tag of the message `[KUBECTL, Command, inputSeq]`. */
export const KUBECTL = "kubectl";

/** Workers are numbered from 1. */
export type Command =
  | { readonly verb: "roll_out"; readonly probe: Probe | null }
  | { readonly verb: "drain" | "uncordon"; readonly first: number; readonly last: number }
  | { readonly verb: "budget"; readonly maxUnavailable: number | null };

/** The seeded bugs. */
export const COUNTS_TERMINATING = "k8s_budget_counts_terminating";
export const ROLLOUT_DOES_NOT_WAIT = "k8s_rollout_does_not_wait";
export const APPLIES_RAW_RECOMMENDATION = "k8s_applies_raw_recommendation";
export const OUTDATED_IS_SURPLUS = "k8s_outdated_is_surplus";

export function podName(ordinal: number): string {
  return `mabeam-${ordinal}`;
}
