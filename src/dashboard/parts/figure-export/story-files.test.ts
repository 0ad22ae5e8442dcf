import { expect, test } from "vitest";
import { type VideoFrame, videoFrames } from "./story-files.ts";

const secondsOf = (frames: readonly VideoFrame[]): number =>
  frames.reduce((sum, frame) => sum + frame.frames, 0) / 25;

test("a video plays at the figure's speed, with a pause at each end", () => {
  const frames = videoFrames([2_000_000, 10_000_000], 2, 25);
  expect(secondsOf(frames)).toBe(1 + 4 + 2);
  expect(frames.slice(0, 2)).toEqual([
    { atUs: 2_000_000, frames: 26 },
    { atUs: 2_080_000, frames: 1 },
  ]);
  expect(frames.at(-1)).toEqual({ atUs: 10_000_000, frames: 50 });
});

test("each step has a frame of its own and a second on the screen, however close the next one is", () => {
  const stepsUs = [0, 1, 240, 300_000, 3_300_000];
  const frames = videoFrames(stepsUs, 1, 25);
  const times = frames.map(({ atUs }) => atUs);
  expect(times).toEqual(expect.arrayContaining(stepsUs));
  expect(times).toEqual([...new Set(times)].sort((a, b) => a - b));
  expect(secondsOf(frames.filter(({ atUs }) => atUs >= 1 && atUs < 240))).toBe(1);
  expect(secondsOf(frames)).toBe(1 + 3 + 3 + 2);
});

test("an hour, unlimited speed and a single moment give videos of a sensible length", () => {
  expect(secondsOf(videoFrames([0, 3_600_000_000], 1, 25))).toBe(33);
  expect(secondsOf(videoFrames([0, 5_000_000], Number.POSITIVE_INFINITY, 25))).toBe(4);
  expect(videoFrames([7], 1, 25)).toEqual([{ atUs: 7, frames: 75 }]);
});
