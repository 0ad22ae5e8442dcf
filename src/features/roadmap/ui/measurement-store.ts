/**
 * The measurement of the criteria in pool workers. It goes on while another page is open.
 *
 * Invariant: a reading depends only on its job, so it is kept across cancels and changes of stages or seeds.
 */

import { createStore } from "zustand/vanilla";
import type { JobOutcome } from "../../../analysis/experiments/order.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "../../../host/experiment-pool.ts";
import { startExperimentWorker } from "../../../host/start-experiment-worker.ts";
import type { Readings } from "../criteria/criterion.ts";
import { orderOf } from "../measure/order.ts";
import { STAGE_TITLES } from "../phases.ts";
import type { Measurement, Report } from "../view/assigns.ts";

interface MeasurementState {
  readonly measurement: Measurement;
  /** Null unless jobs are running. */
  readonly pool: ExperimentPool | null;
  readonly problem: string | null;
}

export const measurementStore = createStore<MeasurementState>(() => ({
  measurement: { before: 0, after: STAGE_TITLES.length - 1, seeds: 2, results: {} },
  pool: null,
  problem: null,
}));

export function changeMeasurement(change: Partial<Measurement>): void {
  measurementStore.setState(({ measurement }) => ({ measurement: { ...measurement, ...change } }));
}

/** A job that fails leaves its rows empty; the others go on. */
export async function measure(jobs: Report["missing"]): Promise<void> {
  cancelMeasurement();
  const pool = createExperimentPool(startExperimentWorker, poolSizeFor(navigator.hardwareConcurrency ?? 1));
  const isCurrent = (): boolean => measurementStore.getState().pool === pool;
  measurementStore.setState({ pool, problem: null });
  await Promise.all(
    jobs.map(async ({ key, job }) => {
      const reply = await pool.run(orderOf(job));
      if (!isCurrent()) return;
      if (reply.ok) {
        const { results } = measurementStore.getState().measurement;
        changeMeasurement({ results: { ...results, [key]: (reply.value as JobOutcome).result as Readings } });
      } else
        measurementStore.setState({ problem: `The experiment ${job.experiment} failed: ${reply.error}` });
    }),
  );
  if (isCurrent()) cancelMeasurement();
}

export function cancelMeasurement(): void {
  const { pool } = measurementStore.getState();
  measurementStore.setState({ pool: null });
  pool?.rest();
}
