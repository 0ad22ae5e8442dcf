/** Names that the actions and the catalog need without loading the model. */

/** The id of the feature, whose extra node is the client. */
export const MULTI_REGION = "multi-region";

/** On every node of the platform. */
export const REGION_GATEWAY = "region_gateway";
/** On the client's node. */
export const WRITE_CLIENT = "write_client";
export const DISPATCHER = "dispatcher";

/** Tag of `[REQUEST_TASKS, count, inputSeq]` to the dispatcher. */
export const REQUEST_TASKS = "request_tasks";

export const LEVELS = ["region", "zone"] as const;
export type Level = (typeof LEVELS)[number];

/** The seeded bugs. */
export const ACKS_BEFORE_COMMIT = "regions_ack_before_commit";
export const BILLS_STOPPED_AGENTS = "regions_bills_stopped_agents";

/** `virginia_b` is written "Virginia B". A provider's code such as `us-east-1a` stays as it is. */
export function placeName(id: string): string {
  if (!/^[a-z_]+$/.test(id)) return id;
  return id.replaceAll("_", " ").replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
}
