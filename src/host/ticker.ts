/** Runs work in slices, one per frame, so that the worker can answer requests in between. */

import type { Timeline } from "../analysis/timeline/timeline.ts";

export interface HostOptions {
  /** Wall clock in milliseconds; only budgets and rates read it. */
  readonly clock: () => number;
  readonly loadResource: (name: string) => Promise<Uint8Array>;
  readonly defer: (callback: () => void, delayMs: number) => void;
  /** Called for each run that is opened. Without it, all checkpoints stay in memory. */
  readonly cacheCheckpoints?: (timeline: Timeline) => void;
}

const FRAME_MS = 16;

export interface Ticker {
  /** Schedules a slice unless one is already scheduled. */
  wake(): void;
}

/** `slice` does some work and returns whether more remains. */
export function createTicker(
  { clock, defer }: Pick<HostOptions, "clock" | "defer">,
  slice: () => boolean,
): Ticker {
  let isComing = false;
  const wake = (delayMs: number): void => {
    if (isComing) return;
    isComing = true;
    defer(() => {
      isComing = false;
      const startMs = clock();
      if (slice()) wake(Math.max(0, FRAME_MS - (clock() - startMs)));
    }, delayMs);
  };
  return { wake: () => wake(0) };
}
