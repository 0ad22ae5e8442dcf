/** Names that the actions and the page need without loading the model. */

import { nodeName } from "#beam/base/index.ts";
import { BEHAVIOURS } from "#mabeam/pbft/index.ts";

export const REPLICA = "replica";
export const TRAINER = "trainer";

/** Tag of the message `[SET_BEHAVIOUR, replica, ReplicaBehaviour]`. */
export const SET_BEHAVIOUR = "set_behaviour";

export const REPLICA_BEHAVIOURS = [...BEHAVIOURS, "correct"] as const;
export type ReplicaBehaviour = (typeof REPLICA_BEHAVIOURS)[number];

export function replicaName(replica: number): string {
  return nodeName(replica);
}
