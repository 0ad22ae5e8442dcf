/** What the platform and its features add to the run's assigns, so that every page can say what is wrong at present. */

import type { PictureClients, PictureQueue } from "#analysis/cluster/picture-data.ts";
import type { ClusterStatus } from "#mabeam/platform/index.ts";

export interface ClusterFacts {
  readonly nodes: ClusterStatus["nodes"];
  /** The nodes that are cut off from the leader but still reach a majority; absent without any. */
  readonly partlyCutOff?: readonly number[];
  readonly hasQuorum: boolean;
  /** The titles of those that are firing. */
  readonly alerts: readonly string[];
  /** A sentence for each constraint that is broken now, with its level beside its limit; absent without any. */
  readonly broken?: readonly string[];
  /** The run is at a stage of the roadmap before distributed supervision. */
  readonly lacksFailover?: true;
}

export interface RequestFacts extends Pick<PictureClients, "succeeded" | "failed" | "p95Ms" | "objectiveMs"> {
  readonly queues: readonly (PictureQueue | null)[];
}
