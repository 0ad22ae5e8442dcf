/**
 * The page's work in pool workers: the recordings of its steps first, then the criteria's experiments.
 *
 * Invariants
 * - A result depends only on its job, so it is kept.
 * - Jobs run only while some are wanted. After the last wish is released, the workers are stopped.
 * - Experiments leave two processors to the page and its live run, but get one worker at least.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { JobOrder, JobOutcome } from "#analysis/experiments/order.ts";
import { createExperimentPool, type StartExperimentWorker } from "#worker/experiment-pool.ts";
import type { Readings } from "../../index.ts";

/** All by job key. */
interface Results {
  readonly recordings: Readonly<Record<string, unknown>>;
  readonly readings: Readonly<Record<string, Readings>>;
  readonly problems: Readonly<Record<string, string>>;
}

export interface WantedJob {
  readonly key: string;
  readonly kind: "recordings" | "readings";
  readonly order: JobOrder;
}

interface JobQueue {
  readonly store: StoreApi<Results>;
  /** Returns the function that releases the wish. */
  want(jobs: readonly WantedJob[]): () => void;
  /** A job with a problem is not tried again before this. */
  retry(): void;
}

/** The user waits for the recordings. */
const RECORDINGS_MAX = 2;

export function createJobQueue(startWorker: StartExperimentWorker, processors: number): JobQueue {
  const experimentsMax = Math.min(4, Math.max(1, processors - 2));
  const pool = createExperimentPool(startWorker, Math.max(experimentsMax, RECORDINGS_MAX));
  const store = createStore<Results>(() => ({ recordings: {}, readings: {}, problems: {} }));
  const wishes = new Set<{ readonly jobs: readonly WantedJob[] }>();
  const running = new Map<string, Promise<unknown>>();
  function schedule(): void {
    const state = store.getState();
    const open = [...wishes]
      .flatMap(({ jobs }) => jobs)
      .filter(({ key, kind }) => !(key in state[kind] || key in state.problems));
    if (open.length === 0) {
      running.clear();
      pool.rest();
      return;
    }
    const recordings = open.filter(({ kind }) => kind === "recordings");
    const [next, limit] = recordings.length > 0 ? [recordings, pool.size] : [open, experimentsMax];
    for (const job of next) if (running.size < limit && !running.has(job.key)) start(job);
  }

  function start({ key, kind, order }: WantedJob): void {
    const answered = pool.run(order).then((reply) => {
      if (running.get(key) !== answered) return;
      running.delete(key);
      store.setState((state) =>
        reply.ok
          ? { [kind]: { ...state[kind], [key]: (reply.value as JobOutcome).result } }
          : { problems: { ...state.problems, [key]: reply.error } },
      );
      schedule();
    });
    running.set(key, answered);
  }

  return {
    store,
    want(jobs) {
      const wish = { jobs };
      wishes.add(wish);
      queueMicrotask(schedule);
      return () => {
        wishes.delete(wish);
        // Deferred, so that a list that is only replaced does not stop the workers.
        queueMicrotask(schedule);
      };
    },
    retry() {
      store.setState({ problems: {} });
      schedule();
    },
  };
}
