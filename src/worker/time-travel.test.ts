// @module-tag slow
// Time-travel commands as a user gives them: their effects, and their messages when refused.

import { describe, expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import type { TimelineAssigns } from "./assigns/views.ts";
import { Driver } from "./driver.ts";
import type { Transport } from "./protocol.ts";
import { createView, loadView } from "./views/index.ts";

await loadView("timeline");

function paused(untilUs = 3 * SECOND_US, scenario = "learning-cluster") {
  let nowMs = 0;
  const driver = new Driver({
    run: openRun(scenario, 7),
    clock: () => nowMs++,
    speed: Number.POSITIVE_INFINITY,
    playing: false,
    seekUs: untilUs,
    untilUs: undefined,
  });
  const settle = (): void => {
    while (driver.tick());
  };
  const give = (transport: Transport): string | undefined => {
    const problem = driver.command(transport);
    settle();
    return problem;
  };
  const look = (): TimelineAssigns =>
    createView("timeline")?.render(driver.run, driver.driving(), {}, driver.timeline) as TimelineAssigns;
  settle();
  return { driver, give, look };
}

describe("going back", () => {
  test("100 ms and one event, and forward to the same hash", () => {
    const { driver, give } = paused();
    const { hash } = driver.run;
    expect(give({ kind: "step_time", us: -100_000 })).toBeUndefined();
    expect(driver.run.world.nowUs).toBe(2_900_000);
    expect(give({ kind: "step_event_back" })).toBeUndefined();
    expect(driver.run.world.nowUs).toBeLessThan(2_900_000);
    expect(give({ kind: "seek", us: 3 * SECOND_US })).toBeUndefined();
    expect(driver.run.hash).toBe(hash);
    expect(driver.driving().playing).toBe(false);
  });

  test("before the beginning there is nothing", () => {
    const { give } = paused();
    expect(give({ kind: "seek", us: 0 })).toBeUndefined();
    while (give({ kind: "step_event_back" }) === undefined);
    expect(give({ kind: "step_event_back" })).toBe("Already at the start of the run.");
  });

  test("from mark to mark", () => {
    const { driver, give, look } = paused();
    const [first] = look().marks.filter(({ importance }) => importance >= 2);
    while (give({ kind: "seek_mark", direction: -1, importance: 2 }) === undefined);
    expect(driver.run.world.nowUs).toBe(first?.atUs);
    expect(give({ kind: "seek_mark", direction: -1, importance: 2 })).toBe("No earlier key event.");
  });

  test("what makes no sense is refused in words", () => {
    const { give } = paused();
    expect(give({ kind: "seek", us: -1 })).toContain("0 or later");
    expect(give({ kind: "seek_event", event: "n9#1" })).toContain("is not an event of this run");
    expect(give({ kind: "branch", id: "b9" })).toContain('no branch "b9"');
    expect(give({ kind: "redo" })).toContain("nothing to redo");
  });

  test("an event that has not happened yet ends at what is known", () => {
    const { driver, give } = paused();
    give({ kind: "seek", us: SECOND_US });
    expect(give({ kind: "seek_event", event: "n1#999999" })).toBeUndefined();
    expect(driver.driving().seekPercent).toBeNull();
  });
});

describe("branches", () => {
  test("an act in the past opens one, undo returns, and both futures stay", () => {
    const { driver, give, look } = paused();
    give({ kind: "seek", us: 2 * SECOND_US });
    expect(driver.act({ kind: "crash_node", target: "n4" }).ok).toBe(true);
    expect(look()).toMatchObject({
      branchOrder: ["main", "b2"],
      branch: "b2",
      undo: "crash node n4",
      inputs: [{ atUs: 2 * SECOND_US + 1 }],
    });
    give({ kind: "seek", us: 2_500_000 });
    expect(give({ kind: "undo" })).toBeUndefined();
    expect(look()).toMatchObject({
      branch: "main",
      undo: null,
      redo: "crash node n4",
      nowUs: 2 * SECOND_US,
      inputs: [],
    });
    expect(look().frontierUs).toBe(3 * SECOND_US);
    expect(give({ kind: "redo" })).toBeUndefined();
    expect(look()).toMatchObject({ branch: "b2", nowUs: 2_500_000, redo: null });
  });

  test("undo of an intervention at the frontier keeps the run with it under its name", () => {
    const { driver, give, look } = paused();
    driver.act({ kind: "crash_node", target: "n4" });
    give({ kind: "seek", us: 3_500_000 });
    expect(give({ kind: "undo" })).toBeUndefined();
    expect(look()).toMatchObject({ branch: "b2", nowUs: 3 * SECOND_US, undo: null });
    expect(look().branches["b2"]?.name).toBe("without crash node n4");
    expect(look().branches["main"]?.frontierUs).toBe(3_500_000);
  });

  test("are named as a person likes", () => {
    const { give, look } = paused();
    give({ kind: "fork", name: "what if" });
    give({ kind: "rename_branch", id: "b2", name: "  what then " });
    expect(look().branches["b2"]?.name).toBe("what then");
    give({ kind: "rename_branch", id: "b2", name: "  " });
    expect(look().branches["b2"]?.name).toBe("what then");
  });
});

test("a paused run's histogram has all events, although an earlier frame has drawn its newest bin", () => {
  const { driver, give } = paused(1_010_000);
  const view = createView("timeline");
  const draw = () => view.render(driver.run, driver.driving(), {}, driver.timeline).density.counts;
  const earlier = draw();
  give({ kind: "seek", us: 1_090_000 });
  expect(draw()).toHaveLength(earlier.length);
  expect(draw().at(-1)).toBeGreaterThan(earlier.at(-1));
  expect(draw().reduce((sum, count) => sum + count, 0)).toBe(driver.run.world.events);
  expect(draw()).toBe(draw());
});

test("the timeline says what is recorded, how dense it was, and marks what happened", () => {
  const { look, driver, give } = paused(SECOND_US);
  give({ kind: "run_until", us: 3 * SECOND_US });
  const { density, marks, recording, frontierUs } = look();
  expect(frontierUs).toBe(3 * SECOND_US);
  expect(density.counts.reduce((sum, count) => sum + count, 0)).toBe(driver.run.world.events);
  expect(marks.some(({ kind }) => kind === "election")).toBe(true);
  expect(recording.checkpoints).toBeGreaterThan(1);
  expect(recording.bytes).toBeLessThan(recording.budgetBytes);
});
