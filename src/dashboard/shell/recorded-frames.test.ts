// @module-tag slow

import { expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { timelineFixture } from "#testing/testkit/assigns/timeline.ts";
import { type Frame, nearestFrame, ownerOf, RecordedFrames } from "./recorded-frames.ts";

function frameAt(atUs: number, { owner = "main", layout = "overview", assigns = {} } = {}): Frame {
  return { atUs, owner, layout, inspected: "", undo: null, assigns };
}

function timelineOn(branch: string) {
  const forks = {
    main: [null, 0],
    b2: ["main", 10 * SECOND_US],
    b3: ["b2", 5 * SECOND_US],
    b4: ["b2", 12 * SECOND_US],
  };
  const entries = Object.entries(forks).map(([id, [parent, forkUs]]) => [id, { id, parent, forkUs }]);
  return { ...timelineFixture(0), branch, branches: Object.fromEntries(entries) };
}

test("a branch has its own frames, and those of its ancestors before the forks", () => {
  const frames = [4, 8, 11, 14].map((second) => frameAt(second * SECOND_US));
  frames.push(frameAt(11.5 * SECOND_US, { owner: "b2" }), frameAt(20 * SECOND_US, { owner: "b2" }));
  const found = (branch: string, second: number) =>
    nearestFrame(frames, timelineOn(branch), second * SECOND_US)?.atUs / SECOND_US;
  expect([found("main", 11.6), found("main", 20)]).toEqual([11, 14]);
  expect([found("b2", 8), found("b2", 11), found("b2", 14)]).toEqual([8, 11.5, 11.5]);
  expect([found("b3", 8), found("b3", 20)]).toEqual([4, 4]);
  expect([found("b4", 8), found("b4", 20)]).toEqual([8, 11.5]);
  expect([4, 11, 13].map((second) => ownerOf(timelineOn("b4"), second * SECOND_US))).toEqual([
    "main",
    "b2",
    "b4",
  ]);
});

test("hours of frames stay within the budget, evenly spread, and count a shared part once", () => {
  const frames = new RecordedFrames(1_000_000);
  const shared = new Uint8Array(500_000);
  for (let second = 0; second < 4 * 3_600; second++)
    frames.add(frameAt(second * SECOND_US, { assigns: { page: { shared, own: new Uint8Array(1_000) } } }));
  const times = Array.from(frames.of("overview"), ({ atUs }) => atUs / SECOND_US);
  expect(times.length).toBeGreaterThan(200);
  expect(times.length).toBeLessThan(500);
  expect(Math.max(...times.map((time, i) => (times[i + 1] ?? 4 * 3_600) - time))).toBeLessThan(90);
});

test("a page with large frames is thinned before the others, and unused layouts are forgotten", () => {
  const frames = new RecordedFrames(1_000_000);
  for (let second = 0; second < 100; second++) frames.add(frameAt(second * SECOND_US));
  for (const bytes of [100_000, 2_000_000])
    for (let second = 0; second < 100; second++) {
      frames.add(
        frameAt(second * SECOND_US, { layout: `${bytes}`, assigns: { page: new Uint8Array(bytes) } }),
      );
      expect(frames.bytes).toBeLessThanOrEqual(1_000_000);
    }
  expect([...frames.of("overview")]).toHaveLength(100);
  for (let filter = 0; filter < 8; filter++) frames.add(frameAt(0, { layout: `filter ${filter}` }));
  expect([...frames.of("overview")]).toEqual([]);
});
