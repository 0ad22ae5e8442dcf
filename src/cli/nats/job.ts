/** What a command hands to a worker. A job is plain data, and its result depends on nothing but the job and its files. */

import type { JobOrder, TrialOrder } from "#analysis/experiments/order.ts";
import type { Attachments } from "#beam/world/attachments.ts";
import type { Block } from "../campaign/block.ts";
import type { SearchJob } from "../optimise-search.ts";

/** Set by the bundler: the package's version and a fingerprint of its sources. */
declare const MABEAM_VERSION: string | undefined;

export const VERSION: string = typeof MABEAM_VERSION === "string" ? MABEAM_VERSION : "unbundled";

export type RemoteJob =
  | { readonly kind: "block"; readonly block: Block }
  | { readonly kind: "search"; readonly search: SearchJob }
  | { readonly kind: "trial"; readonly order: TrialOrder }
  | { readonly kind: "experiment"; readonly order: JobOrder };

/** The user's files that all jobs of a command share. */
export interface JobFiles {
  readonly attachments: Attachments;
  /** The reference of the file among them that is code. */
  readonly code?: string;
}

export interface JobMessage {
  readonly run: string;
  readonly id: string;
  /** The key of the job's files among the run's data; it is their hash. */
  readonly files: string;
  readonly job: RemoteJob;
}
