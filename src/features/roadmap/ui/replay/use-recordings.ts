/** Two recordings that differ only in the stage, made in pool workers. */

import { useMemo } from "react";
import { useStore } from "zustand";
import { manifest } from "../../manifest.ts";
import { jobStore, useJobs } from "../background-jobs.ts";
import type { WantedJob } from "../job-queue.ts";
import { type PairOrder, recordingJobsOf } from "./pair-order.ts";
import type { Pair } from "./scene.ts";

/** `pair` is null until both have arrived. */
export function useRecordings(order: PairOrder): {
  readonly pair: Pair | null;
  readonly problem: string | null;
} {
  const text = JSON.stringify(order);
  const jobs = useMemo(() => wantedFor(JSON.parse(text) as PairOrder), [text]);
  useJobs(jobs);
  const [first = "", second = ""] = jobs.map(({ key }) => key);
  const before = useStore(jobStore, ({ recordings }) => recordings[first]);
  const after = useStore(jobStore, ({ recordings }) => recordings[second]);
  const problem = useStore(jobStore, ({ problems }) => problems[first] ?? problems[second] ?? null);
  const pair = useMemo(() => (before && after ? ([before, after] as const) : null), [before, after]);
  return { pair, problem };
}

function wantedFor(order: PairOrder): readonly WantedJob[] {
  const { scenario, parameters } = order;
  return recordingJobsOf(order).map((job) => ({
    key: JSON.stringify([scenario, job]),
    kind: "recordings",
    order: { kind: "job", feature: manifest.id, scenario, parameters, job },
  }));
}
