/**
 * Keeps a playing run and the page in step. Whole frames are spaced out, never single views, so that a frame shows one moment.
 *
 * Invariants
 * - A playing run gets at most `LEAD_MAX_MS` of playback ahead of the newest frame. A slow page slows the run down.
 * - In slow motion, and after a fault or cure, the run waits until the page has answered the frame, because the page sets
 *   the speed from it.
 * - A paused run, and the answer to a request, are rendered at once.
 * - A run that is behind gets fewer frames, so that its time goes to the simulation.
 */

import type { Driving } from "./live-view.ts";

/** At the speed of slow motion's first phase this is less than the notice that a story gives of the votes. */
const LEAD_MAX_MS = 250;
/**
 * From the start of a frame to the next. Figures that change more than ten times a second cannot be read, and most pictures
 * move between frames by themselves.
 */
const INTERVAL_MS = { smooth: 0, usual: 100, behind: 150 };
/** A costly frame is followed by this many times its cost, which is left to the simulation. */
const REST_FACTOR = 4;
/** While the run is behind, as long as that leaves two frames a second, and a drag of the timeline one for every two virtual seconds. */
const BEHIND_REST = { factor: 14, maxMs: 500, maxUs: 2_000_000 };

export type Cadence = keyof typeof INTERVAL_MS;

type Playback = Pick<Driving, "playing" | "speed" | "slowMotion" | "seekPercent">;

export class FramePacer {
  readonly #clock: () => number;
  /** Virtual time of the newest frame. */
  #shownUs: number | undefined;
  /** When a fault or cure takes effect that the page has not answered yet. */
  #faultUs = Number.POSITIVE_INFINITY;
  #dueMs = Number.NEGATIVE_INFINITY;
  /** The end of the longer rest of a run that is behind. */
  #restedMs = Number.NEGATIVE_INFINITY;

  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** Makes the next frame due now. */
  hurry(): void {
    this.#dueMs = Number.NEGATIVE_INFINITY;
    this.#restedMs = Number.NEGATIVE_INFINITY;
  }

  /** Holds the run at this time until the page has seen it. */
  holdAt(faultUs: number): void {
    this.#faultUs = faultUs;
  }

  /** The virtual time up to which the run may play. `isAwaited`: the page has not acknowledged the newest frame. */
  limitUs({ speed, slowMotion }: Playback, nowUs: number, isAwaited: boolean): number {
    this.#shownUs ??= nowUs;
    if (!isAwaited && this.#shownUs >= this.#faultUs) this.#faultUs = Number.POSITIVE_INFINITY;
    if (isAwaited && slowMotion !== undefined) return nowUs;
    return Math.min(this.#faultUs, this.#shownUs + Math.ceil(1_000 * LEAD_MAX_MS * (slowMotion ?? speed)));
  }

  /** A run that has reached its limit has nothing to do but wait for the frame. */
  isDue(playback: Playback, nowUs: number): boolean {
    const isFar = nowUs - (this.#shownUs ?? nowUs) >= BEHIND_REST.maxUs && playback.seekPercent === null;
    const hasRested = this.#clock() >= (isFar ? this.#dueMs : Math.max(this.#dueMs, this.#restedMs));
    if (playback.seekPercent !== null) return hasRested;
    return !playback.playing || hasRested || nowUs >= this.limitUs(playback, nowUs, false);
  }

  /** Renders the frame for `nowUs`. `cadence` says how soon the next one may follow. */
  measure<T>(nowUs: number, cadence: Cadence, render: () => T): T {
    const startMs = this.#clock();
    const frame = render();
    const endMs = this.#clock();
    const costMs = endMs - startMs;
    const behindMs = cadence === "behind" ? Math.min(BEHIND_REST.maxMs, BEHIND_REST.factor * costMs) : 0;
    this.#shownUs = nowUs;
    this.#dueMs = Math.max(startMs + INTERVAL_MS[cadence], endMs + REST_FACTOR * costMs);
    this.#restedMs = endMs + behindMs;
    return frame;
  }
}
