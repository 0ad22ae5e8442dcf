/** How far apart new checkpoints are, in events. */

import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { Timeline } from "./timeline.ts";

const INTERVAL = 5;

function gapsOf(options: { budgetBytes: number; isUnattended?: () => boolean }, events: number): number[] {
  const run = openRun("supervision-basics", 1);
  const timeline = new Timeline({ run, interval: INTERVAL, ...options });
  const newest = (): number => timeline.branch.checkpoints.last()?.events ?? 0;
  const gaps: number[] = [];
  while (run.world.events < events) {
    const before = newest();
    timeline.advance(Number.POSITIVE_INFINITY, 1);
    if (newest() > before) gaps.push(newest() - before);
  }
  return gaps;
}

test("below the budget, checkpoints are one interval apart, also after a sparse stretch", () => {
  let asked = 0;
  const gaps = gapsOf({ budgetBytes: 1e9, isUnattended: () => asked++ < 1_000 }, 1_500);
  const sparse = gaps.findLastIndex((gap) => gap >= 25 * INTERVAL);
  expect(sparse).toBeGreaterThan(3);
  expect(Math.max(...gaps.slice(sparse + 2))).toBe(INTERVAL);
});

test("an unattended run takes a checkpoint every 25 intervals", () => {
  const gaps = gapsOf({ budgetBytes: 1e9, isUnattended: () => true }, 1_000);
  expect(new Set(gaps)).toEqual(new Set([25 * INTERVAL]));
});

test("at the budget, new checkpoints are at most 25 intervals apart", () => {
  expect(Math.max(...gapsOf({ budgetBytes: 1 }, 3_000))).toBe(25 * INTERVAL);
});

test("at the budget, new checkpoints are about four times as dense as the rest", () => {
  const run = openRun("supervision-basics", 1);
  const timeline = new Timeline({ run, interval: 100, budgetBytes: 400_000 });
  const { checkpoints } = timeline.branch;
  let behindMax = 0;
  while (run.world.events < 20_000) {
    timeline.advance(Number.POSITIVE_INFINITY, 20);
    behindMax = Math.max(behindMax, run.world.events - checkpoints.last().events);
  }
  expect(behindMax).toBeGreaterThan(checkpoints.meanGap() / 6);
  expect(behindMax).toBeLessThan(checkpoints.meanGap() / 3);
});

test("a run that is being opened takes a checkpoint every 10 intervals, and a step back from there is short", () => {
  const run = openRun("platform", 1);
  const timeline = new Timeline({ run, interval: 100, budgetBytes: 1e9 });
  while (!timeline.goTowards({ kind: "time", us: 4_000_000 }, 20, true));
  expect(timeline.branch.checkpoints.count).toBeGreaterThan(2);
  expect(timeline.branch.checkpoints.meanGap()).toBeGreaterThanOrEqual(10 * 100);
  expect(timeline.branch.checkpoints.meanGap()).toBeLessThan(12 * 100);
  const { events } = run.world;
  timeline.seek({ kind: "count", events: events - 1 });
  expect(events - run.world.events).toBeLessThan(100);
});
