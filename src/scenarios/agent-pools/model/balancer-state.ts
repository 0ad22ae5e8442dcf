/** The state of a load balancer, and what it tells the orchestrator. */

import type { DirectoryEntry } from "./directory.ts";
import type { CompletedJob, JobBook } from "./job-book.ts";
import type { Job, JobKind } from "./jobs.ts";
import type { BatchResult } from "./workload-state.ts";

/** How far the comparison of strategies has got. */
export type Batches = {
  /** Identifies the comparison. */
  readonly sinceUs: number;
  readonly notBeforeUs: number;
  /** The batch under way. */
  readonly current: { readonly startedUs: number; readonly completed: readonly CompletedJob[] } | null;
  readonly results: readonly BatchResult[];
};

export type Balancer = {
  readonly ticks: number;
  readonly tickedUs: number;
  /** Serial of the newest arrival. */
  readonly arrivals: number;
  /** Within `RECENT_US`, including those of jobs that were dropped. */
  readonly arrivalsUs: readonly number[];
  readonly tickets: number;
  readonly turns: Readonly<Record<JobKind, number>>;
  readonly directory: readonly DirectoryEntry[];
  readonly book: JobBook;
  /** Completed within `RECENT_US`, oldest first. */
  readonly recent: readonly CompletedJob[];
  /** When it last dropped a job. */
  readonly droppedUs: number | null;
  readonly batches: Batches | null;
};

/** Ages instead of times, because the nodes' clocks differ. */
export type Demand = {
  readonly arrivals: readonly { readonly job: Job; readonly ageUs: number }[];
  readonly waiting: readonly Job[];
};
