/** Runs placements in pool workers. A result depends only on its job, so it is kept by that for as long as the page lives. */

import { createStore } from "zustand/vanilla";
import type { JobOutcome } from "../../../analysis/experiments/order.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "../../../host/experiment-pool.ts";
import { startExperimentWorker } from "../../../host/start-experiment-worker.ts";
import type { PlacementJob } from "../jobs.ts";
import { manifest } from "../manifest.ts";
import type { Figures } from "../readings.ts";

interface ComparisonState {
  readonly results: Readonly<Record<string, Figures>>;
  /** Null unless jobs are running. */
  readonly pool: ExperimentPool | null;
  readonly problem: string | null;
}

export const comparisonStore = createStore<ComparisonState>(() => ({
  results: {},
  pool: null,
  problem: null,
}));

export function keyOf(job: PlacementJob): string {
  return JSON.stringify(job);
}

export async function compare(jobs: readonly PlacementJob[]): Promise<void> {
  cancelComparison();
  const pool = createExperimentPool(startExperimentWorker, poolSizeFor(navigator.hardwareConcurrency ?? 1));
  const isCurrent = (): boolean => comparisonStore.getState().pool === pool;
  comparisonStore.setState({ pool, problem: null });
  await Promise.all(
    jobs.map(async (job) => {
      const reply = await pool.run({
        kind: "job",
        feature: manifest.id,
        scenario: job.scenario,
        parameters: job.parameters,
        job,
      });
      if (!isCurrent()) return;
      if (!reply.ok) return comparisonStore.setState({ problem: `A run failed: ${reply.error}` });
      const figures = (reply.value as JobOutcome).result as Figures;
      comparisonStore.setState(({ results }) => ({ results: { ...results, [keyOf(job)]: figures } }));
    }),
  );
  if (isCurrent()) cancelComparison();
}

export function cancelComparison(): void {
  const { pool } = comparisonStore.getState();
  comparisonStore.setState({ pool: null });
  pool?.rest();
}
