/** Waiting for the browser to have painted the present state of the page; a hidden page does not paint. */

export function afterPaint(callback: () => void): void {
  requestAnimationFrame(() => setTimeout(callback, 0));
}

/** Longest pause between two frames of the run: pictures move by themselves meanwhile, words may lag this much. */
const PAUSE_MAX_MS = 160;
/** A frame that takes longer than this has cost the screen two of its own: the machine is slow. */
const SLOW_MS = 40;

/**
 * The same, and as long again as the page has needed, so that a frame of the run never takes more than half of the page's
 * time; on a slow machine a third, so that it has time for whoever presses something.
 */
export function afterPaintAndPause(callback: () => void): void {
  const startedMs = performance.now();
  afterPaint(() => {
    const tookMs = performance.now() - startedMs;
    setTimeout(callback, Math.min(PAUSE_MAX_MS, tookMs > SLOW_MS ? 2 * tookMs : tookMs));
  });
}
