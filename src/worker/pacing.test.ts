import { describe, expect, test } from "vitest";
import { CATCH_UP_MAX_MS, createPacer } from "./pacing.ts";

describe("pacing", () => {
  test("at speed 0.5 a frame of 20 ms runs 10 ms of virtual time", () => {
    const pacer = createPacer(0.5);
    pacer.start(1_000, 0);
    expect(pacer.goalUs(1_020, 0)).toBe(10_000);
  });

  test("fractions of a microsecond are carried over, so slow speeds are honest", () => {
    const pacer = createPacer(0.0001);
    pacer.start(0, 0);
    let goalUs = 0;
    for (let frame = 1; frame <= 100; frame++) goalUs = pacer.goalUs(frame * 16, goalUs);
    expect(Math.abs(goalUs - 160)).toBeLessThanOrEqual(1);
  });

  test("after a long absence at most the catch-up limit is paid", () => {
    const pacer = createPacer(1);
    pacer.start(0, 0);
    expect(pacer.goalUs(60_000, 0)).toBe(CATCH_UP_MAX_MS * 1_000);
  });

  test("a run that cannot keep up does not pile up debt", () => {
    const pacer = createPacer(10);
    pacer.start(0, 0);
    for (let frame = 1; frame <= 200; frame++) pacer.goalUs(frame * 16, 0);
    expect(pacer.goalUs(201 * 16, 0)).toBe(CATCH_UP_MAX_MS * 1_000 * 10);
  });

  test("slow motion limits the speed without changing it, until a speed is chosen", () => {
    const pacer = createPacer(2);
    pacer.setSlowMotion(0.1);
    pacer.start(0, 0);
    expect([pacer.goalUs(20, 0), pacer.speed, pacer.slowMotion]).toEqual([2_000, 2, 0.1]);
    pacer.setSpeed(1);
    expect([pacer.goalUs(40, 2_000), pacer.slowMotion]).toEqual([22_000, undefined]);
  });

  test("at full speed there is no goal but the budget", () => {
    const pacer = createPacer(Number.POSITIVE_INFINITY);
    pacer.start(0, 0);
    expect(pacer.goalUs(16, 0)).toBe(Number.POSITIVE_INFINITY);
  });
});

test("a run lags for two seconds after it has lost time, but not after a delay that it makes up for", () => {
  const pacer = createPacer(1);
  pacer.start(0, 0);
  let nowUs = 0;
  const laggingMs = [200, 400, ...Array.from({ length: 15 }, (_, i) => 1_000 + 200 * i)].filter((wallMs) => {
    nowUs = pacer.goalUs(wallMs, nowUs);
    return pacer.isLagging;
  });
  expect([laggingMs[0], laggingMs.at(-1)]).toEqual([1_000, 2_800]);
});

describe("the speed that a run reaches", () => {
  /** Plays for 5 s on a machine that simulates at most `share` virtual seconds per second. */
  function play(speed: number, share: number) {
    const pacer = createPacer(speed);
    pacer.start(0, 0);
    let nowUs = 0;
    for (let wallMs = 20; wallMs <= 5_000; wallMs += 20)
      nowUs = Math.min(pacer.goalUs(wallMs, nowUs), nowUs + 20_000 * share);
    return pacer;
  }

  test.each([
    [1, 0.4, 0.4],
    [5, 1.234, 1.2],
    [1, 0.92, undefined],
    [1, 3, undefined],
    [Number.POSITIVE_INFINITY, 3, undefined],
  ])("at speed %d on a machine that manages %d, it is %s", (speed, share, reached) => {
    expect(play(speed, share).reachedSpeed).toBe(reached);
  });

  test("is forgotten at a pause, another speed or slow motion", () => {
    const [paused, faster, slowed] = [play(1, 0.4), play(1, 0.4), play(1, 0.4)];
    paused.stop();
    faster.setSpeed(2);
    slowed.setSlowMotion(0.5);
    for (const pacer of [paused, faster, slowed]) expect(pacer.reachedSpeed).toBeUndefined();
  });
});
