/** Names that the actions, the page and the catalog need without loading the model. */

/** Name of the state machine and of the node's table, and the tag of this feature's messages. */
export const WORKLOAD = "workload";

export const LOAD_BALANCER = "load_balancer";
export const POOL_MANAGER = "pool_manager";
export const ORCHESTRATOR = "orchestrator";

export const STRATEGIES = [
  "round_robin",
  "resource_aware",
  "capability_based",
  "performance_weighted",
] as const;
export type Strategy = (typeof STRATEGIES)[number];

/** From the narrowest to the widest. */
export const TOPOLOGIES = ["local", "ring", "mesh"] as const;
export type Topology = (typeof TOPOLOGIES)[number];

export const VARIABLE_IDS = ["pool_size", "strategy", "topology"] as const;
export type VariableId = (typeof VARIABLE_IDS)[number];

/** In place of a variable's value: the agents choose it. */
export const AUTO = "auto";

export const RESTART_POLICIES = ["immediate", "delayed", "manual", "never"] as const;
export type RestartPolicy = (typeof RESTART_POLICIES)[number];

export const QUOTA_LADDER = ["ok", "warn", "throttle", "suspend", "terminate"] as const;
export type QuotaLevel = (typeof QUOTA_LADDER)[number];

/** The least, the initial and the greatest value of what a user can change during a run. */
export const RANGES = {
  jobsPerSecond: [0, 20, 200],
  cpuQuotaPercent: [5, 100, 100],
  memoryQuotaRows: [100, 2_000, 100_000],
  poolSize: [1, 2, 100],
} as const;

/** The seeded bugs. */
export const MATCHES_ANY_CAPABILITY = "balancer_matches_any_capability";
export const FORGETS_LOST_JOBS = "balancer_forgets_lost_jobs";
export const SKIPS_WARNING = "quota_skips_warning";
export const IGNORES_COOLDOWN = "orchestrator_ignores_cooldown";
export const IGNORES_RESTART_POLICY = "restart_policy_ignored";

/** `round_robin` as `round robin`. */
export function inWords(name: string): string {
  return name.replaceAll("_", " ");
}
