/**
 * Calls a draw function once per animation frame while `active`; the function may change without a restart. A machine that
 * cannot keep up draws every other frame: an even half rate is calmer to look at than a ragged whole one, and leaves time
 * for everything else.
 *
 * Invariants: one pending frame per caller, none after unmount or while inactive. Drawing reads stores and writes to
 * a canvas or an element; it must not set React state.
 */
import { useEffect, useRef } from "react";

/** The smoothed frame interval above which the machine counts as slow (60 fps is 16.7 ms). */
const SLOW_MS = 20;
const SMOOTHING = 0.1;

/** `draw` receives the frame's timestamp in milliseconds (host clock, for pacing only). */
export function useAnimationFrame(draw: (timeMs: number) => void, active: boolean): void {
  const latest = useRef(draw);
  useEffect(() => {
    latest.current = draw;
  });
  useEffect(() => {
    if (!active) return;
    let pending = 0;
    let lastMs = Number.NaN;
    let betweenMs = 0;
    let isSkipped = false;
    const tick = (timeMs: number) => {
      pending = requestAnimationFrame(tick);
      if (!Number.isNaN(lastMs)) betweenMs += SMOOTHING * (timeMs - lastMs - betweenMs);
      lastMs = timeMs;
      isSkipped = !isSkipped && betweenMs > SLOW_MS;
      if (!isSkipped) latest.current(timeMs);
    };
    pending = requestAnimationFrame(tick);
    return () => cancelAnimationFrame(pending);
  }, [active]);
}
