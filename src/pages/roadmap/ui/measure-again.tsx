/** Says where the page's figures come from, and computes all of them again in the pool's workers, on the next seed. */

import { type ReactNode, useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { orderOf } from "../../../features/roadmap/index.ts";
import { jobStore, retryJobs, useJobs } from "./background-jobs.ts";
import { choices } from "./choices.ts";
import type { WantedJob } from "./job-queue.ts";
import { RECORDED } from "./recorded.ts";
import { assembleStory, listStoryJobs } from "./story-jobs.ts";

function listWantedJobs(seed: number): readonly WantedJob[] {
  return listStoryJobs(seed).map((job) => ({
    key: JSON.stringify(job),
    kind: "recordings",
    order: orderOf(job),
  }));
}

/** The figures change together once all have arrived, so the page never mixes two seeds. */
export function MeasureAgain(): ReactNode {
  const story = useStore(choices, (state) => state.story);
  const [seed, setSeed] = useState<number | null>(null);
  const jobs = useMemo(() => (seed === null ? [] : listWantedJobs(seed)), [seed]);
  useJobs(jobs);
  const recordings = useStore(jobStore, (state) => state.recordings);
  const problem = useStore(jobStore, ({ problems }) => jobs.flatMap(({ key }) => problems[key] ?? [])[0]);
  const done = jobs.filter(({ key }) => key in recordings).length;
  useEffect(() => {
    if (seed === null || done < jobs.length) return;
    choices.setState({ story: assembleStory(seed, (job) => recordings[JSON.stringify(job)]) });
    setSeed(null);
  }, [seed, done, jobs, recordings]);
  const isMeasuring = seed !== null && problem === undefined;
  const source = `${story === RECORDED ? "Recorded" : "Measured here"} on seed ${story.seed}`;
  const press = (): void => {
    retryJobs();
    setSeed(isMeasuring ? null : story.seed + 1);
  };
  return (
    <div className="control-row">
      <span className={problem === undefined ? "hint" : "error-text"} role="status">
        {isMeasuring
          ? `Measuring on seed ${seed}`
          : problem === undefined
            ? source
            : `The measurement failed: ${problem}`}
      </span>
      {isMeasuring && <progress aria-label="Measurements done" value={done} max={jobs.length} />}
      <button type="button" className="link-button" onClick={press}>
        {isMeasuring ? "Cancel" : "Measure again"}
      </button>
    </div>
  );
}
