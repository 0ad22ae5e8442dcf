/**
 * Decides how far a frame may run, by converting wall time to virtual time.
 *
 * The run should advance `speed` virtual seconds per wall second. A late frame catches up by at most `CATCH_UP_MAX_MS`, so that
 * a hidden tab does not jump ahead. A frame that cannot keep up drops the backlog, so that the run never exceeds its speed and
 * the page stays responsive.
 *
 * Invariant: the clock decides only *how far* a frame goes, never what happens in it.
 */

export const CATCH_UP_MAX_MS = 250;
/** A smaller backlog is made up for within a frame or two. */
const BEHIND_MS = 100;
/** A run that has dropped a backlog counts as lagging for this long, so that the page does not switch back and forth. */
const LAGGING_MS = 2_000;
/** The speed that a run reaches is averaged over this long. */
const REACHED_WINDOW_MS = 1_000;
/** A run that reaches this share of its speed is not worth reporting. */
const REACHED_SHARE_MAX = 0.9;
/** Work between two looks at the worker's messages. */
export const FRAME_BUDGET_MS = 10;
export const EVENTS_PER_SLICE = 256;

export interface Pacer {
  /** Starts pacing at wall time `wallMs` and virtual time `nowUs`. */
  start(wallMs: number, nowUs: number): void;
  stop(): void;
  /** It also ends slow motion. */
  setSpeed(speed: number): void;
  /** An upper limit on the speed, or null for none. */
  setSlowMotion(limit: number | null): void;
  /** Virtual time up to which to run now. */
  goalUs(wallMs: number, nowUs: number): number;
  /** Whether a playing run is well short of its last goal. At unlimited speed it always is. */
  isBehind(nowUs: number): boolean;
  /** Whether a playing run has lately dropped a backlog. Unlike `isBehind`, it ignores a delay that is made up for. */
  readonly isLagging: boolean;
  /** The speed that a lagging run has lately reached, to two digits, if that is clearly less than it should. */
  readonly reachedSpeed: number | undefined;
  readonly speed: number;
  /** The limit, while it is below the speed. */
  readonly slowMotion: number | undefined;
  readonly playing: boolean;
}

export function createPacer(initialSpeed: number): Pacer {
  let speed = initialSpeed;
  let limit = Number.POSITIVE_INFINITY;
  let playing = false;
  let lastWallMs = 0;
  let owedUs = 0;
  let droppedAtMs = Number.NEGATIVE_INFINITY;
  /** The start of the current window, at which `rate` was wanted, and the speed in the window before. */
  let measured: { rate: number; wallMs: number; nowUs: number; speed?: number } | undefined;
  const measure = (rate: number, wallMs: number, nowUs: number): void => {
    if (measured?.rate !== rate) measured = { rate, wallMs, nowUs };
    const spanMs = wallMs - measured.wallMs;
    if (spanMs >= REACHED_WINDOW_MS)
      measured = { rate, wallMs, nowUs, speed: (nowUs - measured.nowUs) / (1_000 * spanMs) };
  };
  const isLagging = (): boolean => playing && lastWallMs - droppedAtMs < LAGGING_MS;
  return {
    get isLagging() {
      return isLagging();
    },
    get reachedSpeed() {
      const rate = Math.min(speed, limit);
      if (!isLagging() || measured?.rate !== rate || measured.speed === undefined) return undefined;
      return measured.speed < REACHED_SHARE_MAX * rate ? Number(measured.speed.toPrecision(2)) : undefined;
    },
    get speed() {
      return speed;
    },
    get slowMotion() {
      return limit < speed ? limit : undefined;
    },
    get playing() {
      return playing;
    },
    start(wallMs, nowUs) {
      playing = true;
      lastWallMs = wallMs;
      owedUs = nowUs;
      measured = undefined;
    },
    stop() {
      playing = false;
    },
    setSpeed(next) {
      speed = next;
      limit = Number.POSITIVE_INFINITY;
    },
    setSlowMotion(next) {
      limit = next ?? Number.POSITIVE_INFINITY;
    },
    isBehind(nowUs) {
      const rate = Math.min(speed, limit);
      return playing && (rate === Number.POSITIVE_INFINITY || owedUs - nowUs > BEHIND_MS * 1_000 * rate);
    },
    goalUs(wallMs, nowUs) {
      const elapsedMs = Math.max(wallMs - lastWallMs, 0);
      lastWallMs = wallMs;
      const rate = Math.min(speed, limit);
      if (rate === Number.POSITIVE_INFINITY) return rate;
      measure(rate, wallMs, nowUs);
      const reachableUs = nowUs + CATCH_UP_MAX_MS * 1_000 * rate;
      const wantedUs = Math.max(owedUs, nowUs) + elapsedMs * 1_000 * rate;
      if (wantedUs > reachableUs) droppedAtMs = wallMs;
      owedUs = Math.min(wantedUs, reachableUs);
      return Math.floor(owedUs);
    },
  };
}
