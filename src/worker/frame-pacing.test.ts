import { expect, test } from "vitest";
import { FramePacer } from "./frame-pacing.ts";

const FULL_SPEED = { playing: true, speed: Number.POSITIVE_INFINITY, seekPercent: null };

test("a run that is behind rests longer after a costly frame, but not for more than two virtual seconds", () => {
  let nowMs = 0;
  const pacer = new FramePacer(() => nowMs);
  pacer.measure(0, "behind", () => {
    nowMs += 30;
  });
  const dueAt = (ms: number) => {
    nowMs = ms;
    return [1.9e6, 2e6].map((us) => pacer.isDue(FULL_SPEED, us));
  };
  expect(dueAt(149)).toEqual([false, false]);
  expect(dueAt(150)).toEqual([false, true]);
  expect(dueAt(449)).toEqual([false, true]);
  expect(dueAt(450)).toEqual([true, true]);
});
