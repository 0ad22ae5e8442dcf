// @module-tag slow
/** What a timeline keeps alive, and what a replay reuses. */

import { expect, test } from "vitest";
import { formatTerm, type Term } from "#beam/kernel/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import type { Run } from "../run/run.ts";
import { historyBytes, reachableBytes } from "./recorder.ts";
import { Timeline } from "./timeline.ts";

const ALL = Number.POSITIVE_INFINITY;

function payloadsOf({ world }: Run): readonly Term[] {
  return world.nodes.flatMap(({ trace }) => trace.tail(ALL).payloads);
}

test("a trimmed trace reads as before without its models, and the hash stays", () => {
  const [plain, run] = [openRun("learning-cluster", 1), openRun("learning-cluster", 1)];
  plain.advance(3e6, ALL);
  const timeline = new Timeline({ run, interval: ALL, trimsTrace: true });
  timeline.advance(3e6, ALL);
  timeline.rest();
  const [before, after] = [payloadsOf(plain), payloadsOf(run)];
  expect(after.map((one) => formatTerm(one))).toEqual(before.map((one) => formatTerm(one)));
  expect(reachableBytes(after, new Set())).toBeLessThan(reachableBytes(before, new Set()) - 50_000);
  expect(run.world.hash()).toBe(plain.world.hash());
});

test("a checkpoint of a playing run holds no models in its trace", () => {
  const [plain, trimmed] = [false, true].map((trimsTrace) => {
    const timeline = new Timeline({ run: openRun("learning-cluster", 1), interval: ALL, trimsTrace });
    timeline.advance(3e6, ALL);
    const { traces } = timeline.fork("fork").checkpoints.latest(() => true).capture;
    return reachableBytes(traces, new Set());
  });
  expect(trimmed).toBeLessThan(plain - 20_000);
});

test("recorded flights lose their models too, and their receivers do not", () => {
  const [plain, run] = [openRun("learning-cluster", 1), openRun("learning-cluster", 1)];
  for (const { world } of [plain, run]) world.flights.recording = true;
  plain.advance(3e6, ALL);
  const timeline = new Timeline({ run, interval: 1, trimsTrace: true });
  while (run.world.nowUs < 3e6) timeline.advance(3e6, 20);
  timeline.rest();
  const [before, after] = [plain, run].map(({ world }) => world.flights.since(0));
  const texts = (flights) => flights.map(({ id, signal }) => `${id} ${formatTerm(signal.body)}`);
  expect(texts(after)).toEqual(texts(before));
  expect(reachableBytes(after, new Set())).toBeLessThan(reachableBytes(before, new Set()) - 50_000);
  expect(run.world.hash()).toBe(plain.world.hash());
});

test("a replay reuses the samples of its own branch only", () => {
  const run = openRun("supervision-basics", 1);
  const timeline = new Timeline({ run, interval: 100 });
  const sampleAfterReplay = (act: () => void) => {
    timeline.seek({ kind: "time", us: 1.5e6 });
    timeline.advance(1.5e6, ALL);
    act();
    timeline.advance(3e6, ALL);
    return run.samples[3];
  };
  timeline.advance(10e6, ALL);
  const first = run.samples[3];
  expect(sampleAfterReplay(() => {})).toBe(first);
  expect(sampleAfterReplay(() => timeline.act({ kind: "pause_node", target: "n1" }))).not.toEqual(first);
});

test("the budget counts the scrapes in samples", () => {
  const run = openRun("platform", 1);
  run.advance(1e6, ALL);
  const capture = run.capture();
  const bare = { ...capture, samples: capture.samples.map(({ scrape: _, ...sample }) => sample) };
  const values = run.samples[1]?.scrape?.values.codes.length ?? ALL;
  expect(historyBytes(capture, undefined) - historyBytes(bare, undefined)).toBeGreaterThan(values);
});
