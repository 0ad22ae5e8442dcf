/** Runs the baselines of the open run in a pool worker. A result is kept by its seed and parameters while the page lives. */

import { create, useStore } from "zustand";
import { useRun } from "../../../web/state/hooks.ts";
import { createJobBatch } from "../../../web/state/job-batch.ts";
import type { Saving, SavingJob } from "../jobs.ts";
import { manifest } from "../manifest.ts";
import type { Comparison } from "./outcome.ts";

const batch = createJobBatch<Saving>();

/** Outside the component, because the job goes on while another page is open. */
const useRequested = create<{ readonly run?: string | null; readonly seconds: number }>(() => ({
  seconds: 0,
}));

/** Starting it with 0 seconds only puts the comparison away. */
export function useComparison(): readonly [Comparison | undefined, (seconds: number) => void] {
  const run = useRun(({ scenario, seed, parameters }) => JSON.stringify({ scenario, seed, parameters }));
  const requested = useRequested();
  const { results, problem } = useStore(batch.store);
  const start = (seconds: number): void => {
    const { scenario, seed, parameters } = JSON.parse(run ?? "{}");
    const job: SavingJob = { seed, parameters, untilUs: seconds * 1_000_000 };
    useRequested.setState({ run, seconds });
    if (seconds === 0) return;
    void batch.start([
      {
        key: `${seconds} ${run}`,
        title: "The comparison",
        order: { feature: manifest.id, scenario, parameters, job },
      },
    ]);
  };
  const { seconds } = requested;
  return [
    requested.run === run && seconds > 0
      ? { seconds, saving: results[`${seconds} ${run}`], problem }
      : undefined,
    start,
  ];
}
