/** The scenario's parameters, and Kubernetes' own constants. Durations are in Kubernetes' seconds unless they end in `Us`. */

import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { PODS_MAX, PROBES, type Probe } from "./names.ts";

/** Kubernetes' timers run ten times as fast as in a real cluster; Raft and the agents keep their own times. */
export function scaledUs(seconds: number): number {
  return seconds * 100_000;
}

export const PROBE_TIMEOUT_SECONDS = 3;
export const TERMINATION_GRACE_SECONDS = 30;
export const NODE_MONITOR_GRACE_SECONDS = 50;

/**
 * As on the platform, whose further nodes are Raft learners. The autoscaler only adds and removes those. Raft's membership
 * never changes, so the health monitor counts a removed pod as a node that is down.
 */
const VOTERS_MAX = 5;

function whole<Name extends string>(
  name: Name,
  title: string,
  [min, initial, max]: readonly [number, number, number],
) {
  return { name, title, initial, min, max, isWhole: true };
}

export const PARAMETERS = [
  { name: "readinessProbe", title: "Readiness probe", initial: "caught_up", choices: PROBES },
  { name: "disruptionBudget", title: "PodDisruptionBudget", initial: true },
  whole("maxUnavailable", "Budget: pods that may be unavailable", [0, 1, PODS_MAX]),
  whole("startupSeconds", "Start-up time of a Raft member (Kubernetes seconds)", [0, 30, 600]),
  whole("livenessDelaySeconds", "Liveness probe: initialDelaySeconds", [0, 40, 600]),
  whole("probePeriodSeconds", "Probes: periodSeconds", [1, 5, 60]),
  whole("failureThreshold", "Probes: failureThreshold", [1, 3, 10]),
  {
    name: "targetTasksPerSecond",
    title: "Autoscaler: tasks per second per pod",
    initial: 2.5,
    min: 0.1,
    max: 100,
  },
  whole("stabilizationSeconds", "Autoscaler: scale-down stabilization window", [0, 300, 3_600]),
  { name: "maintenance", title: "Run a scripted drain and rollout", initial: false },
  { name: "maxUnavailableStatefulSet", title: "Feature gate MaxUnavailableStatefulSet", initial: false },
] as const satisfies readonly ParameterSpec[];

export type KubernetesParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

export type Settings = {
  readonly readinessProbe: Probe;
  /** Null without a PodDisruptionBudget. */
  readonly maxUnavailable: number | null;
  readonly startupSeconds: number;
  readonly livenessDelaySeconds: number;
  readonly probePeriodSeconds: number;
  readonly failureThreshold: number;
  readonly targetTasksPerSecond: number;
  readonly stabilizationSeconds: number;
  /** The feature gate MaxUnavailableStatefulSet: a rolling update waits for all pods, not only for those above the next one. */
  readonly hasMaxUnavailableGate: boolean;
  /** Also the autoscaler's minimum. */
  readonly voters: number;
  /** Also the number of workers. */
  readonly maxReplicas: number;
};

export function settingsOf(parameters: KubernetesParameters): Settings {
  const number = (name: keyof KubernetesParameters): number => Number(parameters[name]);
  return {
    readinessProbe: parameters.readinessProbe as Probe,
    maxUnavailable: parameters.disruptionBudget === true ? number("maxUnavailable") : null,
    startupSeconds: number("startupSeconds"),
    livenessDelaySeconds: number("livenessDelaySeconds"),
    probePeriodSeconds: number("probePeriodSeconds"),
    failureThreshold: number("failureThreshold"),
    targetTasksPerSecond: number("targetTasksPerSecond"),
    stabilizationSeconds: number("stabilizationSeconds"),
    hasMaxUnavailableGate: parameters.maxUnavailableStatefulSet === true,
    voters: Math.min(VOTERS_MAX, number("nodes")),
    maxReplicas: number("nodes"),
  };
}

export function quorumOf({ voters }: Settings): number {
  return Math.floor(voters / 2) + 1;
}
