// @module-tag slow
// The cache under a real timeline, in a file that a test can limit, damage and count.

import { readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { CauseFinder } from "#analysis/timeline/cause-finder.ts";
import { markPlace } from "#analysis/timeline/checkpoint.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { wander } from "#analysis/timeline/wander.ts";
import { openTemporaryFile } from "#api/node/temporary-file.ts";
import { MARK_SETS, SECOND_US } from "#beam/base/index.ts";
import { consensusStateOf, readServer } from "#foundation/consensus/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { CACHE_BYTES_MAX, PAGE_BYTES } from "./cache-file.ts";
import { CaptureStore } from "./capture-store.ts";
import { DiskCache } from "./disk-cache.ts";
import { encodeGraph } from "./graph-codec.ts";
import { PageStore } from "./page-store.ts";

function fileInMemory(limitBytes = CACHE_BYTES_MAX) {
  const pages = new Map<number, Uint8Array>();
  return {
    pages,
    limitBytes,
    reads: 0,
    reserve() {},
    read(into, at) {
      this.reads++;
      into.set(pages.get(at) ?? []);
      return pages.get(at)?.length ?? 0;
    },
    write(bytes, at) {
      expect(at + bytes.length).toBeLessThanOrEqual(this.limitBytes);
      pages.set(at, bytes.slice());
      return bytes.length;
    },
    close: () => pages.clear(),
  };
}

function go(timeline: Timeline, us: number): string {
  const target = { kind: "time", us } as const;
  timeline.seek(target);
  while (!timeline.goTowards(target, 200)) expect(timeline.run.stopped).toBe(false);
  return timeline.run.world.hash();
}

describe("a run with a cache", () => {
  const STOPS = [0.7, 1.4, 2.1].map((seconds) => Math.round(seconds * SECOND_US));

  function open(file = fileInMemory()) {
    const timeline = new Timeline({ run: openRun("learning-cluster", 5), interval: 200, budgetBytes: 0 });
    const cache = new DiskCache({ open: () => file, clock: () => 0, isUnpaced: true });
    timeline.attachCache(cache);
    const hashes = STOPS.map((us) => go(timeline, us));
    const expectSameHashes = () => {
      for (const i of [1, 0, 2]) expect(go(timeline, STOPS[i])).toBe(hashes[i]);
    };
    return { timeline, cache, file, expectSameHashes };
  }

  test("seeks and finds causes from disk, also after giving space to another tab", () => {
    const { timeline, cache, file, expectSameHashes } = open();
    const before = cache.recording();
    file.limitBytes = PAGE_BYTES * Math.floor((0.75 * before.bytes) / PAGE_BYTES);
    cache.shrink(file.limitBytes);
    for (const at of file.pages.keys()) if (at >= file.limitBytes) file.pages.delete(at);
    expect(cache.recording().checkpoints).toBeLessThan(before.checkpoints);
    for (const stored of timeline.branch.stored)
      expect(stored.load()?.capture.world.steps).toBe(stored.steps);

    // The finder reads the shown trace first, so it is emptied by a jump to the start.
    const event = { node: 0, seq: timeline.run.world.nodes[0].trace.seq - 1 };
    const record = timeline.run.world.nodes[0].trace.read(event.seq);
    timeline.branch.stored[0].load();
    go(timeline, 1);
    const [finder, reads] = [new CauseFinder(timeline), file.reads];
    finder.record(event);
    while (finder.work(1_000));
    expect(finder.record(event)).toEqual(record);
    expect(file.reads).toBeGreaterThan(reads);
    expectSameHashes();
    expect(cache.recording().problem).toBeNull();
  });

  test("has the same hashes from the checkpoints of a long run's last minute, which read no disk", () => {
    const timeline = new Timeline({ run: openRun("learning-cluster", 5), interval: 200, budgetBytes: 0 });
    const { branch } = timeline;
    branch.fork = { ...branch.fork, nowUs: -3_600 * SECOND_US };
    const file = fileInMemory();
    const cache = new DiskCache({ open: () => file, clock: () => 0 });
    timeline.attachCache(cache);
    const [hash] = [2, 4].map((seconds) => go(timeline, seconds * SECOND_US));
    const recent = branch.stored[1];
    timeline.run.restore(recent.load().capture);
    timeline.run.advance(2 * SECOND_US, Number.POSITIVE_INFINITY);
    expect([timeline.run.world.hash(), file.reads, cache.recording().checkpoints]).toEqual([hash, 0, 1]);
    cache.close();
    expect(recent.load()).toBeUndefined();
  });

  test.each([
    ["one bit of each page changes", (pages) => pages.forEach((page) => void page[100]++)],
    ["the file is cleared", (pages) => pages.clear()],
  ])("goes on from memory when %s", (_title, damage) => {
    const { timeline, cache, file, expectSameHashes } = open();
    damage(file.pages);
    expectSameHashes();
    expect(cache.recording()).toMatchObject({ checkpoints: 0, bytes: 0, problem: "damaged" });
    expect([timeline.branch.stored, file.pages.size]).toEqual([[], 0]);
  });

  test("goes on from memory when the disk fills up in the middle of a checkpoint", () => {
    const file = fileInMemory();
    const { write } = file;
    file.write = (bytes, at) => (file.pages.size < 15 ? write.call(file, bytes, at) : 7);
    const { cache, expectSameHashes } = open(file);
    expectSameHashes();
    expect(cache.recording()).toMatchObject({
      checkpoints: 0,
      writtenBytes: 15 * PAGE_BYTES,
      problem: "full",
    });
  });

  test("has the same hashes through forks, undos and steps back, in a temporary file without a name", () => {
    const cache = new DiskCache({ open: openTemporaryFile, clock: () => 0, isUnpaced: true });
    const openWith = (inputs) => openRun("learning-cluster", 3, { inputs });
    const report = wander({
      open: openWith,
      seed: 3,
      moves: 60,
      untilUs: SECOND_US,
      interval: 200,
      budgetBytes: 0,
      cache,
    });
    expect(report.differing).toEqual([]);
    expect(Math.min(report.branches, report.compared, cache.recording().checkpoints)).toBeGreaterThan(2);
    expect(readdirSync(tmpdir()).filter((name) => name.startsWith("mabeam-checkpoints"))).toEqual([]);
    cache.close();
  });
});

test("a Raft snapshot that the checker has verified stays verified, so that a follower can install it", () => {
  const run = new Run(optionsFor("registers", 1, { snapshotEntries: 8 }));
  const snapshotOf = () => consensusStateOf(readServer(run.world.nodes[0]).process).raft.durable.snapshot;
  run.advance(2 * SECOND_US, Number.POSITIVE_INFINITY);
  const [original, { branch }] = [snapshotOf(), new Timeline({ run })];
  new DiskCache({ open: () => fileInMemory(), clock: () => 0 }).add(branch, markPlace(run, 0));
  run.restore(branch.stored[0].load().capture);
  expect(snapshotOf()).not.toBe(original);
  expect(MARK_SETS.some((verified) => verified.has(snapshotOf()))).toBe(true);
});

test("a capture holds little of what its base has, and comes back whole after the base was dropped", () => {
  const run = new Run(optionsFor("platform", 1));
  const pages = new PageStore(fileInMemory());
  const store = new CaptureStore(pages);
  // A domain event in a full chunk is a copy of its own.
  const bytesOf = ({ world, checks }) =>
    Buffer.from(encodeGraph([world, checks], [], { vectorBytesMin: 1e9 }).bytes);
  const [base, ...later] = [10, 10.1, 10.2].map((seconds) => {
    run.advance(Math.round(seconds * SECOND_US), Number.POSITIVE_INFINITY);
    return { bytes: bytesOf(run.capture()), stored: store.draft(run.capture()).write() };
  });
  expect(later[0].stored.extent.length).toBeLessThan(0.6 * base.stored.extent.length);
  pages.release(base.stored.pages);
  store.draft(run.capture()).write();
  for (const { stored, bytes } of later) expect(bytesOf(store.read(stored)).equals(bytes)).toBe(true);
});

describe("a page that is left playing", () => {
  /** Offers a checkpoint each virtual second, with a new vector of 1.5 MB beside one of 2 MB that never changes. */
  function play(limitBytes: number, wallMsPerSecond: number) {
    const run = openRun("supervision-basics", 1);
    const { branch } = new Timeline({ run });
    const start = markPlace(run, 0);
    const file = { ...fileInMemory(limitBytes), endBytes: 0 };
    file.write = ({ length }, at) => {
      file.endBytes = Math.max(file.endBytes, at + length);
      return length;
    };
    let second = 0;
    const cache = new DiskCache({ open: () => file, clock: () => second * wallMsPerSecond });
    const [changing, constant] = [1.5e6, 2e6].map((bytes) => new Uint8Array(bytes + 1));
    const minute = (): number => {
      const before = cache.recording().writtenBytes;
      for (let i = 0; i < 60; i++) {
        const now = { nowUs: ++second * SECOND_US, steps: second };
        branch.frontier = { ...branch.frontier, ...now };
        const world = { ...start.capture.world, measured: [changing.subarray(), constant] };
        if (cache.isDue(branch, now.nowUs))
          cache.add(branch, { ...start, ...now, capture: { ...start.capture, world } });
      }
      return cache.recording().writtenBytes - before;
    };
    const gaps = () => branch.stored.slice(1).map(({ steps }, i) => steps - branch.stored[i].steps);
    return { cache, branch, file, gaps, minutes: (count: number) => Array.from({ length: count }, minute) };
  }

  test("has dense checkpoints for ten minutes, and then writes less than 10 MB a minute and keeps the last minute dense", () => {
    const { cache, branch, gaps, minutes } = play(CACHE_BYTES_MAX, 1_000);
    minutes(10);
    expect(Math.max(...gaps().slice(1))).toBe(3);
    const { bytes, checkpoints } = cache.recording();
    expect(bytes / checkpoints, "the constant vector is stored once").toBeLessThan(1.6e6);
    for (const written of minutes(6).slice(1)) expect([written > 4e6, written < 10e6]).toEqual([true, true]);
    const late = branch.stored.filter(({ steps }) => steps > 15 * 60);
    expect(Math.max(...gaps().slice(-late.length))).toBe(3);
    expect(1.5e6 * (branch.stored.length - cache.recording().checkpoints), "in memory").toBeLessThan(34e6);
  });

  test("stays within its limit, thins the old more than the new, and writes no faster at a higher speed", () => {
    const { file, gaps, minutes } = play(40e6, 100);
    minutes(10);
    expect(file.endBytes).toBeLessThanOrEqual(40e6);
    expect(gaps().length).toBeGreaterThan(20);
    expect(gaps()[0]).toBeGreaterThan(1.5 * gaps().at(-2));
    minutes(1);
    expect(minutes(10).reduce((sum, bytes) => sum + bytes)).toBeLessThan(10e6);
  });
});
