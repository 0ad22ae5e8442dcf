/** Which virtual times a video shows. It plays at the figure's speed, but slows down so that each step can be seen. */

import { sum } from "../../engine/numeric/index.ts";

export interface VideoFrame {
  readonly atUs: number;
  /** For how many frames it stays. */
  readonly frames: number;
}

const FIRST_HOLD_S = 1;
const LAST_HOLD_S = 2;
const STEP_MIN_S = 1;
/** A longer story is played faster. */
const MOTION_MAX_S = 30;

/** `stepsUs` are in rising order, from the start to the end. Each of them is the time of a frame. */
export function videoFrames(
  stepsUs: readonly number[],
  speed: number,
  framesPerSecond: number,
): VideoFrame[] {
  const spans = stepsUs.slice(1).map((toUs, index) => ({ fromUs: stepsUs[index] ?? 0, toUs }));
  const seconds = spans.map(({ fromUs, toUs }) => (toUs - fromUs) / 1e6 / speed);
  const hurry = Math.max(1, sum(seconds) / MOTION_MAX_S);
  const frames = new Map<number, number>();
  const add = (atUs: number, count: number): void => void frames.set(atUs, (frames.get(atUs) ?? 0) + count);
  add(stepsUs[0] ?? 0, FIRST_HOLD_S * framesPerSecond);
  for (const [index, { fromUs, toUs }] of spans.entries()) {
    const count = Math.round(framesPerSecond * Math.max(STEP_MIN_S, (seconds[index] ?? 0) / hurry));
    for (let frame = 0; frame < count; frame++)
      add(fromUs + Math.floor(((toUs - fromUs) * frame) / count), 1);
  }
  add(stepsUs.at(-1) ?? 0, LAST_HOLD_S * framesPerSecond);
  return [...frames].map(([atUs, count]) => ({ atUs, frames: count }));
}
