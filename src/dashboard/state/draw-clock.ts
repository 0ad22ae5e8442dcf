/**
 * Interpolates virtual time between frames, so that animations are smooth although the worker's frames arrive unevenly.
 *
 * Invariants
 * - While paused, seeking or at unlimited speed it is exactly the time of the last frame.
 * - While playing it never runs more than `LEAD_MAX_MS` of host time ahead of the last frame, so a stalled worker
 *   freezes the animation.
 * - It does not step back while playing, except after a jump (seek, reopen).
 */

import type { RunAssigns } from "#worker/assigns/views.ts";

export interface DrawClock {
  /** Tells the clock what the newest frame says. */
  observe(run: RunAssigns): void;
  /** Virtual microseconds to draw now. */
  drawTimeUs(): number;
}

const LEAD_MAX_MS = 250;
/** A frame this far from the expected time is a jump, not jitter. */
const JUMP_MS = 250;
/** Share of the error corrected per frame: small enough to be unseen, large enough not to drift. */
const CORRECTION = 0.15;

/** `nowMs` is the host clock, in milliseconds; it paces drawing only. */
export function createDrawClock(nowMs: () => number): DrawClock {
  let anchorUs = 0;
  let anchorMs = 0;
  let newestUs = 0;
  let newestMs = 0;
  let drawnUs = 0;
  /** Virtual microseconds per host millisecond; 0 while time stands still. */
  let rate = 0;

  return {
    observe(run) {
      const ms = nowMs();
      const speed = run.slowMotion ?? run.speed;
      const moves = run.playing && run.seekPercent === null && Number.isFinite(speed);
      const nextRate = moves ? speed * 1_000 : 0;
      const expectedUs = anchorUs + (ms - anchorMs) * rate;
      const errorUs = run.nowUs - expectedUs;
      const isSteady = nextRate > 0 && nextRate === rate && Math.abs(errorUs) < JUMP_MS * rate;
      anchorUs = isSteady ? expectedUs + errorUs * CORRECTION : run.nowUs;
      anchorMs = ms;
      newestUs = run.nowUs;
      newestMs = ms;
      rate = nextRate;
      if (!isSteady) drawnUs = run.nowUs;
    },
    drawTimeUs() {
      if (rate === 0) return newestUs;
      const ms = nowMs();
      const aheadMs = Math.min(ms - newestMs, LEAD_MAX_MS);
      const limitUs = newestUs + aheadMs * rate;
      drawnUs = Math.max(drawnUs, Math.min(anchorUs + (ms - anchorMs) * rate, limitUs));
      return drawnUs;
    },
  };
}
