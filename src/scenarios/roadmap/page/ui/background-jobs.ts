/** The one job queue of a visit. Its results outlast the page. */

import { useEffect } from "react";
import { startExperimentWorker } from "#worker/start-experiment-worker.ts";
import { createJobQueue, type WantedJob } from "./job-queue.ts";

const queue = createJobQueue(startExperimentWorker, globalThis.navigator?.hardwareConcurrency ?? 1);

export const jobStore = queue.store;
export const retryJobs = queue.retry;

/** Runs them while the component is mounted. `jobs` must keep its identity while it is the same. */
export function useJobs(jobs: readonly WantedJob[]): void {
  useEffect(() => queue.want(jobs), [jobs]);
}
