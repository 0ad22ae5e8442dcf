/**
 * The pool of workers, for experiments and campaigns, in the page and in Node.
 *
 * Invariants
 * - Jobs start in arrival order, and a worker has one at a time.
 * - A dead worker is replaced and its job retried once; a job that kills two workers fails.
 * - After `cancel`, earlier jobs report nothing more: their workers are terminated.
 * - Idle workers are kept, because starting one costs as much as a short run.
 */

import { reasonOf } from "./load-code.ts";
import type { RemoteWorker } from "./remote-worker.ts";

/** What a pool's worker exposes. */
export interface PoolApi<Job, Outcome> {
  run(job: Job): Outcome | Promise<Outcome>;
}

export type PoolWorker<Job, Outcome, Progress = never> = RemoteWorker<PoolApi<Job, Outcome>, Progress>;

export interface PoolOptions<Job, Outcome, Progress> {
  readonly size: number;
  /** Starts a worker that can run this job. */
  readonly start: (job: Job) => PoolWorker<Job, Outcome, Progress>;
  /** A worker runs only jobs with the key of its first one. */
  readonly keyOf?: (job: Job) => string;
}

export interface Pool<Job, Outcome, Progress = never> {
  readonly size: number;
  run(job: Job, onProgress?: (progress: Progress) => void): Promise<Outcome>;
  /** Ends every unfinished job with `CANCELLED`. Idle workers are kept. */
  cancel(): void;
  /** Like `cancel`, but also terminates idle workers. The pool remains usable. */
  rest(): void;
}

export const CANCELLED = "The experiment was stopped.";
const DEATHS_MAX = 2;

interface Task<Job, Outcome, Progress> {
  readonly job: Job;
  readonly onProgress: ((progress: Progress) => void) | undefined;
  readonly resolve: (outcome: Outcome) => void;
  readonly reject: (error: unknown) => void;
  deaths: number;
}

interface Slot<Job, Outcome, Progress> {
  readonly key: string | undefined;
  readonly worker: PoolWorker<Job, Outcome, Progress>;
  task?: Task<Job, Outcome, Progress> | undefined;
}

/** Its `run` is rejected if the job throws, fails or is cancelled. */
export function createPool<Job, Outcome, Progress = never>(
  options: PoolOptions<Job, Outcome, Progress>,
): Pool<Job, Outcome, Progress> {
  const { size, start, keyOf } = options;
  const queue: Task<Job, Outcome, Progress>[] = [];
  const slots = new Set<Slot<Job, Outcome, Progress>>();

  function remove(slot: Slot<Job, Outcome, Progress>): void {
    slots.delete(slot);
    void slot.worker.end();
  }

  function slotFor(job: Job): Slot<Job, Outcome, Progress> | undefined {
    const key = keyOf?.(job);
    const idle = [...slots].find(({ task }) => task === undefined);
    if (idle !== undefined && idle.key === key && !idle.worker.hasDied()) return idle;
    if (idle !== undefined) remove(idle);
    return slots.size < size ? { key, worker: start(job) } : undefined;
  }

  function assign(): void {
    for (let task = queue[0]; task !== undefined; task = queue[0]) {
      const slot = slotFor(task.job);
      if (slot === undefined) return;
      slot.task = queue.shift();
      slots.add(slot);
      void perform(slot, task);
    }
  }

  async function perform(slot: Slot<Job, Outcome, Progress>, task: Task<Job, Outcome, Progress>) {
    try {
      task.resolve(
        await slot.worker.call((api) => api.run(task.job as never) as Promise<Outcome>, task.onProgress),
      );
    } catch (error) {
      if (!slots.has(slot)) return;
      if (!slot.worker.hasDied()) task.reject(error);
      else if (++task.deaths < DEATHS_MAX) queue.unshift(task);
      else task.reject(new Error(`A background worker failed: ${reasonOf(error)}`));
    }
    slot.task = undefined;
    assign();
  }

  function stop(keepsIdle: boolean): void {
    for (const slot of slots) {
      if (slot.task !== undefined || !keepsIdle) remove(slot);
      slot.task?.reject(new Error(CANCELLED));
    }
    for (const { reject } of queue.splice(0)) reject(new Error(CANCELLED));
  }

  return {
    size,
    run: (job, onProgress) =>
      new Promise((resolve, reject) => {
        queue.push({ job, onProgress, resolve, reject, deaths: 0 });
        assign();
      }),
    cancel: () => stop(true),
    rest: () => stop(false),
  };
}
