/** Waiting for the browser to have painted the present state of the page; a hidden page does not paint. */

import { runStore } from "./hooks.ts";

export function afterPaint(callback: () => void): void {
  requestAnimationFrame(() => setTimeout(callback, 0));
}

/** The longest pause between two frames of the run. Animations continue meanwhile, but text may lag by this much. */
const PAUSE_MAX_MS = 160;
/** A frame that takes longer than this has missed two display refreshes, which indicates a slow machine. */
const SLOW_MS = 40;

/**
 * Waits for the paint, then for as long again as it took, so that rendering uses at most half of the main thread. On a
 * slow machine it waits twice as long, to leave time for input. During a drag of the timeline it waits only until
 * painting begins, so that the worker prepares the next frame meanwhile.
 */
export function afterPaintAndPause(callback: () => void): void {
  if (runStore.getState().scrub !== undefined) {
    requestAnimationFrame(callback);
    return;
  }
  const startedMs = performance.now();
  afterPaint(() => {
    const tookMs = performance.now() - startedMs;
    setTimeout(callback, Math.min(PAUSE_MAX_MS, tookMs > SLOW_MS ? 2 * tookMs : tookMs));
  });
}
