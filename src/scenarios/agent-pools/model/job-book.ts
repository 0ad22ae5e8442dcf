/**
 * The jobs of one load balancer, from arrival to completion.
 *
 * Invariant: arrived = completed + dropped + open. A job may run twice, but only its newest assignment can complete it.
 */

import type { Pid } from "#beam/kernel/index.ts";
import type { Job } from "./jobs.ts";
import type { Strategy } from "./names.ts";

const OPEN_MAX = 100;
export const JOB_DEADLINE_US = 10_000_000;
export const RECENT_US = 3_000_000;

export type Attempt = {
  readonly ticket: number;
  readonly agent: string;
  readonly pid: Pid;
  readonly sinceUs: number;
  /** The balancer has asked for the job back, to rebalance it. */
  readonly isRecalled: boolean;
};

export type OpenJob = {
  readonly job: Job;
  readonly arrivedUs: number;
  /** Set for the jobs of a comparison, which keep to their own strategy. */
  readonly strategy: Strategy | null;
  /** Null while it waits at the balancer. */
  readonly attempt: Attempt | null;
  /** It was taken out of an agent's queue, and goes to the least loaded agent. */
  readonly isMoved: boolean;
};

export type CompletedJob = {
  readonly job: Job;
  readonly agent: string;
  readonly arrivedUs: number;
  readonly completedUs: number;
  readonly isRemote: boolean;
  readonly loss: number | null;
};

export type Counts = {
  readonly arrived: number;
  readonly completed: number;
  /** Refused by a full queue, or past their deadline. */
  readonly dropped: number;
  /** Assigned again because their agent was lost. */
  readonly retried: number;
  readonly rebalanced: number;
};

export type JobBook = { readonly open: readonly OpenJob[]; readonly counts: Counts };

export const EMPTY_BOOK: JobBook = {
  open: [],
  counts: { arrived: 0, completed: 0, dropped: 0, retried: 0, rebalanced: 0 },
};

function counted(book: JobBook, count: keyof Counts, more = 1): JobBook {
  return { ...book, counts: { ...book.counts, [count]: book.counts[count] + more } };
}

export function admit(before: JobBook, job: Job, arrivedUs: number, strategy: Strategy | null): JobBook {
  const book = counted(before, "arrived");
  if (book.open.length >= OPEN_MAX) return counted(book, "dropped");
  return { ...book, open: [...book.open, { job, arrivedUs, strategy, attempt: null, isMoved: false }] };
}

export function revise(book: JobBook, job: OpenJob, fields: Partial<OpenJob>): JobBook {
  return { ...book, open: book.open.map((one) => (one === job ? { ...one, ...fields } : one)) };
}

export function complete(book: JobBook, job: OpenJob): JobBook {
  return counted({ ...book, open: book.open.filter((one) => one !== job) }, "completed");
}

/** The agent has not started the job. */
export function takeBack(book: JobBook, job: OpenJob): JobBook {
  const isMoved = job.attempt?.isRecalled === true;
  return counted(revise(book, job, { attempt: null, isMoved }), "rebalanced", Number(isMoved));
}

export function retry(book: JobBook, job: OpenJob): JobBook {
  return counted(revise(book, job, { attempt: null }), "retried");
}

export function dropOverdue(book: JobBook, nowUs: number): JobBook {
  const open = book.open.filter(({ arrivedUs }) => nowUs - arrivedUs < JOB_DEADLINE_US);
  const dropped = book.open.length - open.length;
  return dropped === 0 ? book : counted({ ...book, open }, "dropped", dropped);
}
