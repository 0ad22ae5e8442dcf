/** Runs a batch of a feature's jobs in pool workers, one batch at a time. It goes on while another page is open. */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { JobOrder, JobOutcome } from "#analysis/experiments/order.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "#worker/experiment-pool.ts";
import { startExperimentWorker } from "#worker/start-experiment-worker.ts";
import { askBeforeLeaving } from "./saved/tab.ts";

interface BatchState<R> {
  /** By the key of their job. They stay when the next batch starts. */
  readonly results: Readonly<Record<string, R>>;
  readonly isRunning: boolean;
  readonly problem: string | null;
}

interface BatchJob {
  readonly key: string;
  /** The subject of "… failed". */
  readonly title: string;
  readonly order: Omit<JobOrder, "kind">;
}

interface JobBatch<R> {
  readonly store: StoreApi<BatchState<R>>;
  /** Stops the batch before it. */
  start(jobs: readonly BatchJob[]): Promise<void>;
  stop(): void;
}

export function createJobBatch<R>(
  startWorker: typeof startExperimentWorker = startExperimentWorker,
): JobBatch<R> {
  const store = createStore<BatchState<R>>(() => ({ results: {}, isRunning: false, problem: null }));
  askBeforeLeaving(store, ({ isRunning }) => isRunning);
  let current: ExperimentPool | undefined;
  function stop(): void {
    const pool = current;
    current = undefined;
    store.setState({ isRunning: false });
    pool?.rest();
  }
  async function start(jobs: readonly BatchJob[]): Promise<void> {
    stop();
    const pool = createExperimentPool(startWorker, poolSizeFor(navigator.hardwareConcurrency ?? 1));
    current = pool;
    store.setState({ isRunning: true, problem: null });
    await Promise.all(
      jobs.map(async ({ key, title, order }) => {
        const reply = await pool.run({ kind: "job", ...order });
        if (current !== pool) return;
        if (!reply.ok) return store.setState({ problem: `${title} failed: ${reply.error}` });
        const result = (reply.value as JobOutcome).result as R;
        store.setState(({ results }) => ({ results: { ...results, [key]: result } }));
      }),
    );
    if (current === pool) stop();
  }
  return { store, start, stop };
}
