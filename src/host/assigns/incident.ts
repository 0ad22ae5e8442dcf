/** What the platform and its features add to the run's assigns, so that every page can say what is wrong at present. */

import type { PictureClients, PictureQueue } from "../../analysis/cluster/picture-data.ts";
import type { ClusterStatus } from "../../platform/cluster/index.ts";

export interface ClusterFacts {
  readonly nodes: ClusterStatus["nodes"];
  readonly hasQuorum: boolean;
  /** The titles of those that are firing. */
  readonly alerts: readonly string[];
}

export interface RequestFacts extends Pick<PictureClients, "succeeded" | "failed" | "p95Ms" | "objectiveMs"> {
  readonly queues: readonly (PictureQueue | null)[];
  /** Null in edition 1, whose clients count nothing. */
  readonly traffic: Traffic | null;
}

export interface Traffic {
  /** The rate that the clients aim at. */
  readonly perSecond: number;
  readonly normalPerSecond: number;
  /** The newest change, while the rate varies by itself. */
  readonly shift: { readonly fromPerSecond: number; readonly atUs: number } | null;
  /** The requests of each recent second, oldest first. */
  readonly sent: readonly number[];
}
