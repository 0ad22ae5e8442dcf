/** Runs work in slices, so that the worker can answer requests in between: one per frame, or without a pause while work is overdue. */

import type { Run } from "#analysis/run/run.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { ResumeCache } from "./checkpoint-cache/resume-cache.ts";

export interface HostOptions {
  /** Wall clock in milliseconds; only budgets and rates read it. */
  readonly clock: () => number;
  readonly loadResource: (name: string) => Promise<Uint8Array>;
  readonly defer: (callback: () => void, delayMs: number) => void;
  /** Called for each run that is opened. Without it, all checkpoints stay in memory. */
  readonly cacheCheckpoints?: (timeline: Timeline) => void;
  /** Called for each run that is opened. Without a cache, the run is replayed from its start. */
  readonly openResumeCache?: (run: Run) => Promise<ResumeCache | undefined>;
  /** In place of the scenario's memory budget for checkpoints. */
  readonly budgetBytes?: number;
  /** Calls back after the messages that are waiting; see `createYield`. Without it, `defer` is used. */
  readonly yieldTo?: (callback: () => void) => void;
}

const FRAME_MS = 16;

export interface Ticker {
  /** Schedules a slice unless one is already scheduled. */
  wake(): void;
}

/** When the next slice is wanted. */
export type NextSlice = "now" | "next_frame" | "on_wake";

export function createTicker(
  { clock, defer, yieldTo = (callback) => defer(callback, 0) }: Omit<HostOptions, "loadResource">,
  slice: () => NextSlice,
): Ticker {
  let isComing = false;
  const run = (): void => {
    isComing = false;
    const startMs = clock();
    const next = slice();
    if (next === "on_wake" || isComing) return;
    isComing = true;
    if (next === "now") yieldTo(run);
    else defer(run, Math.max(0, FRAME_MS - (clock() - startMs)));
  };
  return {
    wake() {
      if (isComing) return;
      isComing = true;
      defer(run, 0);
    },
  };
}

/** Browsers delay a nested timer by at least 4 ms, but not a message. One callback may wait at a time. */
export function createYield(): (callback: () => void) => void {
  let channel: MessageChannel | undefined;
  return (callback) => {
    channel ??= new MessageChannel();
    channel.port1.onmessage = callback;
    channel.port2.postMessage(null);
  };
}
