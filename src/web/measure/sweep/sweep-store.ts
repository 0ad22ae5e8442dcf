/** Runs and stores the newest sweep. It goes on while another page or one of its runs is open, and its results stay until the next sweep. */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { SweepPlan } from "../../../analysis/experiments/sweep.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "../../../host/experiment-pool.ts";
import { runSweep } from "../../../host/experiments.ts";
import { startExperimentWorker } from "../../../host/start-experiment-worker.ts";
import type { MeasureRun } from "../../state/experiment-store.ts";

export interface StartedSweep extends MeasureRun {
  /** Identifies the run that it repeats. */
  readonly baseKey: string;
}

export const sweepStore: StoreApi<{ readonly sweep: StartedSweep | null }> = createStore(() => ({
  sweep: null,
}));

let current: ExperimentPool | undefined;

export async function startSweep(plan: SweepPlan, baseKey: string): Promise<void> {
  stopSweep();
  const pool = createExperimentPool(startExperimentWorker, poolSizeFor(navigator.hardwareConcurrency ?? 1));
  current = pool;
  sweepStore.setState({ sweep: { status: "running", plan, baseKey, share: 0, events: 0, runs: [] } });
  await runSweep(pool, plan, (progress) => {
    const status = progress.runs.length === plan.jobs.length ? "done" : "running";
    if (current === pool) sweepStore.setState({ sweep: { status, plan, baseKey, ...progress } });
  });
  if (current === pool) stopSweep();
}

/** Ends the workers. The runs that they had not finished do not count as failed. */
export function stopSweep(): void {
  const pool = current;
  current = undefined;
  pool?.rest();
  const { sweep } = sweepStore.getState();
  if (sweep?.status === "running") sweepStore.setState({ sweep: { ...sweep, status: "stopped" } });
}
