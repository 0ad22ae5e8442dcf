/** The text and the drawing scale of a lane on the queues page. */

import type { QueueLane } from "../view/queues-assigns.ts";

export const POLICY_WORDS: Readonly<Record<QueueLane["policy"], string>> = {
  unbounded: "unbounded",
  drop: "drops the newest",
  drop_oldest: "drops the oldest",
  back_pressure: "backpressure",
};

/** A mailbox without a bound is drawn on the scale of the fullest one, at least this many calls. */
const SCALE_MIN = 100;

/** The number of calls that fills the picture of every mailbox: a round one, so that the scale rarely jumps. */
export function scaleOf(lanes: readonly QueueLane[]): number {
  const most = lanes.reduce((max, { waiting, waitingMax }) => Math.max(max, waiting, waitingMax ?? 0), 0);
  let scale = SCALE_MIN;
  while (scale < most)
    scale *= scale.toString().startsWith("1") ? 2 : scale.toString().startsWith("2") ? 2.5 : 2;
  return scale;
}

/** The age of the oldest waiting call as a fraction of its timeout, or of one second if it has none. */
export function ageShare({ oldestMs, timeoutMs }: QueueLane): number {
  return Math.min(1, oldestMs / (timeoutMs ?? 1_000));
}

/** Whether more comes in than can go out. */
export function isOverloaded({ sentPerSecond, ceilingPerSecond }: QueueLane): boolean {
  return sentPerSecond !== null && sentPerSecond > ceilingPerSecond * 1.005;
}
