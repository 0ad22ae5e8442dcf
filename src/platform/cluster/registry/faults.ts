/** The names that actions and the Registry page offer. */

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

/** The backends that a user can switch to, in the order in which a failover tries them. */
export const SWITCHABLE_BACKENDS = ["optimised", "partitioned", "table"] as const;
