/**
 * A pool of workers for experiment requests.
 *
 * Invariants
 * - Requests start in arrival order, and each ends in a `Reply`.
 * - A dead worker is replaced and its request retried once; a request that kills two workers fails.
 * - After `cancel`, earlier requests report nothing more: their workers are terminated.
 * - Idle workers are kept, because starting one costs as much as a short run.
 */

import type { ExperimentOrder, ExperimentOutcome } from "../analysis/experiments/order.ts";
import type { ExperimentAnswer, ExperimentCall, Progress } from "./experiment-host.ts";
import type { Reply } from "./protocol.ts";

/** A `Worker`, or in tests anything that answers like one. */
export interface ExperimentWorker {
  post(call: ExperimentCall): void;
  listen(hear: (answer: ExperimentAnswer) => void): void;
  onDeath(hear: (cause: string) => void): void;
  end(): void;
}

export interface ExperimentPool {
  readonly size: number;
  run(order: ExperimentOrder, onProgress?: (progress: Progress) => void): Promise<Reply<ExperimentOutcome>>;
  /** Answers every unfinished request with `CANCELLED`. Idle workers are kept. */
  cancel(): void;
  /** Like `cancel`, but also terminates idle workers. The pool remains usable. */
  rest(): void;
}

export const CANCELLED = "The experiment was stopped.";
const DEATHS_MAX = 2;

/** Leaves one processor for the page and its run, but uses at least two workers when there are two processors. */
export function poolSizeFor(processors: number): number {
  if (processors < 2) return 1;
  return Math.max(2, processors - 1);
}

interface Job {
  readonly id: number;
  readonly order: ExperimentOrder;
  readonly onProgress: ((progress: Progress) => void) | undefined;
  readonly settle: (reply: Reply<ExperimentOutcome>) => void;
  deaths: number;
}

interface Seat {
  readonly worker: ExperimentWorker;
  job: Job | undefined;
}

export function createExperimentPool(start: () => ExperimentWorker, size: number): ExperimentPool {
  const queue: Job[] = [];
  const seats = new Set<Seat>();
  let lastId = 0;

  function assign(): void {
    while (queue.length > 0) {
      const seat = Array.from(seats).find(({ job }) => job === undefined) ?? openSeat();
      if (seat === undefined) return;
      const job = queue.shift() as Job;
      seat.job = job;
      seat.worker.post({ id: job.id, order: job.order });
    }
  }

  function openSeat(): Seat | undefined {
    if (seats.size >= size) return undefined;
    const seat: Seat = { worker: start(), job: undefined };
    seats.add(seat);
    seat.worker.listen((answer) => hear(seat, answer));
    seat.worker.onDeath((cause) => bury(seat, cause));
    return seat;
  }

  function hear(seat: Seat, answer: ExperimentAnswer): void {
    const { job } = seat;
    if (!seats.has(seat) || job?.id !== answer.id) return;
    if (answer.kind === "progress") {
      job.onProgress?.(answer);
      return;
    }
    seat.job = undefined;
    if (answer.kind === "done") job.settle({ ok: true, value: answer.outcome });
    else job.settle({ ok: false, error: answer.error });
    assign();
  }

  function bury(seat: Seat, cause: string): void {
    if (!seats.delete(seat)) return;
    seat.worker.end();
    const { job } = seat;
    if (job !== undefined && ++job.deaths < DEATHS_MAX) queue.unshift(job);
    else job?.settle({ ok: false, error: `A background worker failed: ${cause}` });
    assign();
  }

  function dismiss(isWanted: (seat: Seat) => boolean): void {
    for (const seat of Array.from(seats).filter((one) => !isWanted(one))) {
      seats.delete(seat);
      seat.worker.end();
      seat.job?.settle({ ok: false, error: CANCELLED });
    }
    for (const { settle } of queue.splice(0)) settle({ ok: false, error: CANCELLED });
  }

  return {
    size,
    run: (order, onProgress) =>
      new Promise((settle) => {
        queue.push({ id: ++lastId, order, onProgress, settle, deaths: 0 });
        assign();
      }),
    cancel: () => dismiss(({ job }) => job === undefined),
    rest: () => dismiss(() => false),
  };
}
