/** Runs the baselines of the open run in pool workers. A result is kept by its seed and parameters while the page lives. */

import { create, useStore } from "zustand";
import { useRun } from "../../../web/state/hooks.ts";
import { createJobBatch } from "../../../web/state/job-batch.ts";
import type { Arm } from "../jobs.ts";
import { manifest } from "../manifest.ts";
import { type Arms, type Comparison, jobOf, nextArms } from "./comparison.ts";

const batch = createJobBatch<Arm>();

/** Outside the component, because the job goes on while another page is open. */
const useRequested = create<{ readonly run?: string | null; readonly seconds: number }>(() => ({
  seconds: 0,
}));

function armsIn(results: Readonly<Record<string, Arm>>, prefix: string): Arms {
  return {
    withMemory: results[`${prefix} withMemory`],
    withoutMemory: results[`${prefix} withoutMemory`],
    stoppedEarly: results[`${prefix} stoppedEarly`],
  };
}

async function compare(run: string, seconds: number): Promise<void> {
  const request = { run, seconds };
  useRequested.setState(request, true);
  batch.stop();
  batch.store.setState({ problem: null });
  const { scenario, seed, parameters } = JSON.parse(run);
  const prefix = `${seconds} ${run}`;
  while (seconds > 0 && useRequested.getState() === request && batch.store.getState().problem === null) {
    const arms = armsIn(batch.store.getState().results, prefix);
    const jobs = nextArms(arms).map((name) => {
      const job = jobOf(name, { seed, parameters, untilUs: seconds * 1_000_000 }, arms);
      const order = { feature: manifest.id, scenario, parameters, job };
      return { key: `${prefix} ${name}`, title: "The comparison", order };
    });
    if (jobs.length === 0) return;
    await batch.start(jobs);
  }
}

/** Starting it with 0 seconds only puts the comparison away. */
export function useComparison(): readonly [Comparison | undefined, (seconds: number) => void] {
  const run = useRun(({ scenario, seed, parameters }) => JSON.stringify({ scenario, seed, parameters }));
  const { run: requested, seconds } = useRequested();
  const { results, problem } = useStore(batch.store);
  return [
    requested === run && seconds > 0
      ? { seconds, problem, ...armsIn(results, `${seconds} ${run}`) }
      : undefined,
    (wanted) => void compare(run ?? "{}", wanted),
  ];
}
