// @module-tag slow

import { describe, expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { Driver } from "./driver.ts";

/** A driver over a run with a seeded bug that a checker sees within the first second. */
function brokenRun(): Driver {
  let nowMs = 0;
  const run = openRun("learning-cluster", 1, { defects: ["raft_commit_without_quorum"] });
  const clock = (): number => nowMs++;
  return new Driver({
    run,
    clock,
    speed: Number.POSITIVE_INFINITY,
    playing: false,
    seekUs: 0,
    untilUs: 3_000_000,
  });
}

function playOn(driver: Driver): void {
  driver.command({ kind: "play" });
  while (driver.tick());
}

test("a fault that is given for a time begins at once, and ends by itself", () => {
  const run = openRun("supervision-basics", 1);
  const driver = new Driver({ run, clock: () => 0, speed: 1, playing: false, seekUs: 0, untilUs: 1_000_000 });
  driver.act({ kind: "pause_node", target: "n1" }, 500_000);
  expect(run.world.nodes[0].paused).toBe(true);
  run.advance(600_000, Number.POSITIVE_INFINITY);
  expect(run.world.nodes[0].paused).toBe(false);
});

test("slow motion that awaits an event begins right after it, however far a tick may go", () => {
  const run = openRun("learning-cluster", 1, { checks: false });
  const driver = new Driver({
    run,
    clock: () => 0,
    speed: Infinity,
    playing: true,
    seekUs: 0,
    untilUs: 2_000_000,
  });
  driver.command({
    kind: "slow_motion",
    speed: 0.025,
    from: { name: "raft.leader_elected", data: { term: 1 } },
  });
  expect(driver.driving().slowMotion).toBeUndefined();
  driver.tick();
  const elected = run.domain.withArchive().find(({ name }) => name === "raft.leader_elected");
  expect(driver.driving().slowMotion).toBe(0.025);
  expect(run.world.nowUs - elected.atUs).toBeLessThan(20_000);
});

describe("a violation", () => {
  test("stops the run at its event, also after a person has stepped before", () => {
    const driver = brokenRun();
    driver.command({ kind: "step_event" });
    driver.command({ kind: "step_time", us: 1_000 });
    playOn(driver);
    expect(driver.run.stopped).toBe(true);
    expect(driver.driving().playing).toBe(false);
    expect(driver.run.world.nowUs).toBe(driver.run.checks.firstViolation?.atUs);
    expect(driver.run.world.nowUs).toBeLessThan(3_000_000);
  });

  test("does not hold back a fault, which takes effect while the run stays paused", () => {
    const driver = brokenRun();
    playOn(driver);
    const { world } = driver.run;
    const stoppedUs = world.nowUs;
    driver.act({ kind: "crash_node", target: "n1" });
    expect([world.nodes[0].up, world.nowUs, driver.driving().playing]).toEqual([false, stoppedUs + 1, false]);
    expect(driver.run.checks.firstViolation?.atUs).toBe(stoppedUs);
  });

  test("lets the run go on when a person says so", () => {
    const driver = brokenRun();
    playOn(driver);
    expect(driver.run.stopped).toBe(true);
    playOn(driver);
    expect(driver.run.world.nowUs).toBe(3_000_000);
  });
});

test("a run keeps 24 MB of checkpoints after 5 minutes without a command, and more again after one", () => {
  let nowMs = 0;
  const run = openRun("supervision-basics", 1);
  const capture = run.capture.bind(run);
  const ballast = new ArrayBuffer(4e6);
  run.capture = () => {
    nowMs += 1;
    return { ...capture(), traces: [{ seq: 0, words: new Int32Array(ballast), payloads: [] }] };
  };
  run.onDomainEvent = () => {
    nowMs += 100;
  };
  const driver = new Driver({
    run,
    clock: () => nowMs++,
    speed: 1e3,
    playing: true,
    seekUs: 0,
    untilUs: undefined,
  });
  const megabytesAfterPlaying = (): number => {
    for (const endMs = nowMs + 8_000; nowMs < endMs;) driver.tick();
    return driver.timeline.recording().bytes / 2 ** 20;
  };
  expect(megabytesAfterPlaying()).toBeGreaterThan(48);
  nowMs += 5 * 60_000;
  expect(megabytesAfterPlaying()).toBeLessThanOrEqual(24);
  driver.command({ kind: "play" });
  expect(megabytesAfterPlaying()).toBeGreaterThan(48);
});

test("a run has its id only once its branches are rebuilt, so that the page never saves a part of them", () => {
  const start = { nowUs: 0, steps: 0 };
  const main = {
    id: "main",
    name: "main",
    parent: null,
    fork: start,
    inputs: [],
    frontierUs: 9_000,
    left: start,
  };
  const branches = { open: "main", plans: [main] };
  const options = { clock: () => 0, speed: 1, playing: false, seekUs: 0, untilUs: undefined };
  const driver = new Driver({ ...options, run: openRun("supervision-basics", 1), branches, id: "mine" });
  expect(driver.driving().runId).toBeUndefined();
  while (driver.tick());
  expect(driver.driving().runId).toBe("mine");
});

test("a seek gets 400 ms before its first frame, and 100 ms between later ones", () => {
  let nowMs = 0;
  const options = { speed: 1, playing: false, seekUs: 0, untilUs: undefined };
  const run = openRun("learning-cluster", 1);
  const advance = run.advance.bind(run);
  run.advance = (goalUs, maxEvents) => {
    const handled = advance(goalUs, maxEvents);
    nowMs += handled / 8;
    return handled;
  };
  const driver = new Driver({ ...options, run, clock: () => nowMs });
  driver.command({ kind: "seek", us: 60e6 });
  const tickMs = () => {
    const startMs = nowMs;
    driver.tick();
    return 100 * Math.floor((nowMs - startMs) / 100);
  };
  expect([tickMs(), tickMs()]).toEqual([400, 100]);
});
