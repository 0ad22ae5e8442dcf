/** The names that actions and the Roadmap page offer. */

/** The faults of the legacy registry that a drill can reproduce, each with its symptom. */
export const LEGACY_FAULTS = {
  split_stores: "a lookup and the list name different holders",
  table_owner: "registrations vanished with the first process that touched the table",
  double_registration: "two processes were both told that they have the name",
  lost_metadata: "a service's metadata was dropped",
  false_unregister: "unregister reported success and removed nothing",
  stale_index: "a search found an unregistered name",
} as const;

export type LegacyFault = keyof typeof LEGACY_FAULTS;

/** What the drill of each fault does. */
export const DRILL_TITLES: Readonly<Record<LegacyFault, string>> = {
  split_stores: "Take a service's name, then ask who has it",
  table_owner: "Kill the registry's first client",
  double_registration: "Register one name twice",
  lost_metadata: "Read a service's metadata back",
  false_unregister: "Unregister a service",
  stale_index: "Search for a removed name",
};

export interface DrillResult {
  readonly fault: LegacyFault;
  readonly isReproduced: boolean;
  readonly symptom: string;
  /** As the drill reports it. It is part of the run's state, so it cannot be reworded. */
  readonly summary: string;
  readonly text: string;
}

export function drillResultOf(fault: LegacyFault, isReproduced: boolean): DrillResult {
  const symptom = LEGACY_FAULTS[fault];
  const summary = isReproduced ? `${fault} reproduced: ${symptom}` : `${fault} did not reproduce`;
  const text = `“${DRILL_TITLES[fault]}” ${isReproduced ? `failed: ${symptom}` : "passed"}`;
  return { fault, isReproduced, symptom, summary, text };
}

export const DRILL_RESULTS: readonly DrillResult[] = (Object.keys(LEGACY_FAULTS) as LegacyFault[]).flatMap(
  (fault) => [drillResultOf(fault, true), drillResultOf(fault, false)],
);

/** The backends that a user can switch to, in the order in which a failover tries them. */
export const SWITCHABLE_BACKENDS = ["optimised", "partitioned", "table", "replicated"] as const;
