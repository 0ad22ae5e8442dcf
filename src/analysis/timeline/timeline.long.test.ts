// Time travel: a moment of a branch has the same state, whichever moves lead to it.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { Ref } from "#beam/kernel/index.ts";
import type { Action } from "#beam/world/input.ts";
import { journalOf } from "#beam/world/journal.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { isBefore, momentOf } from "./checkpoint.ts";
import type { Target } from "./target.ts";
import { Timeline } from "./timeline.ts";

const ALL = Number.POSITIVE_INFINITY;

/** A reference is its node and serial number. Its slot is only storage, which a restored node hands out in another order. */
const withoutSlots = (value: unknown): string | undefined =>
  JSON.stringify(value, (_key, one) => (one instanceof Ref ? one.toString() : one));

function open(scenario = "supervision-basics", seed = 5, interval = 300, budgetBytes?: number): Timeline {
  const run = openRun(scenario, seed);
  run.world.flights.recording = true;
  return new Timeline({ run, interval, ...(budgetBytes === undefined ? {} : { budgetBytes }) });
}

function go(timeline: Timeline, target: Target): void {
  timeline.seek(target);
  arriveAt(timeline, target);
}

function arriveAt(timeline: Timeline, target: Target): void {
  while (!timeline.goTowards(target, 500))
    if (timeline.run.stopped) throw new Error("an invariant was broken");
}

const toTime = (us: number): Target => ({ kind: "time", us });

/** Everything that a user can observe at the current moment. */
function viewport({ run, branch }: Timeline) {
  const { world, domain, samples, notes, checks, scoreboard } = run;
  return {
    hash: world.hash(),
    nowUs: world.nowUs,
    steps: world.steps,
    events: world.events,
    domain: [domain.count, domain.since(0)],
    samples,
    notes,
    checks: checks.states(),
    accuracy: scoreboard.accuracy(),
    inputs: branch.given,
    newest: world.nodes.map((node) => node.trace.read(node.trace.seq)),
  };
}

describe("seeking", () => {
  test.each(["learning-cluster", "partition-3-2", "supervision-strategies"])(
    "a moment of %s is the same from before and from behind",
    (scenario) => {
      const straight = open(scenario);
      const travelled = open(scenario);
      travelled.advance(4 * SECOND_US, ALL);
      for (const us of [3 * SECOND_US, 1_234_567, 1, 3_999_999, 2 * SECOND_US, 4 * SECOND_US]) {
        go(travelled, toTime(us));
        const fresh = us < straight.run.world.nowUs ? open(scenario) : straight;
        fresh.advance(us, ALL);
        expect(viewport(travelled)).toEqual(viewport(fresh));
      }
    },
  );

  test("to an event leads to just after it, and its record is there with those before it", () => {
    const timeline = open();
    timeline.advance(8 * SECOND_US, ALL);
    const [node] = timeline.run.world.nodes;
    const seq = Math.floor((node?.trace.seq ?? 0) / 2);
    const record = node?.trace.read(seq);
    go(timeline, { kind: "event", node: 0, seq });
    expect(node?.trace.seq).toBe(seq);
    expect(node?.trace.read(seq)).toEqual(record);
    go(timeline, toTime(8 * SECOND_US));
    go(timeline, { kind: "event", node: 0, seq });
    for (let back = 0; back < 40; back++) expect(node?.trace.read(seq - back)?.seq).toBe(seq - back);
  });

  test("beyond the frontier runs on", () => {
    const timeline = open();
    timeline.advance(SECOND_US, ALL);
    go(timeline, toTime(3 * SECOND_US));
    expect(timeline.branch.frontier.nowUs).toBe(3 * SECOND_US);
    expect(timeline.isPast).toBe(false);
  });
});

describe("one event back", () => {
  test("and on again is the same moment, for every event of a stretch", () => {
    const timeline = open();
    timeline.advance(2_300_000, ALL);
    timeline.stepEvent();
    const seen: ReturnType<typeof viewport>[] = [];
    for (let i = 0; i < 150; i++) {
      seen.push(viewport(timeline));
      const before = momentOf(timeline.run);
      expect(timeline.stepBack()).toBe(true);
      expect(isBefore(momentOf(timeline.run), before)).toBe(true);
    }
    while (seen.length > 0) {
      timeline.stepEvent();
      expect(viewport(timeline)).toEqual(seen.pop());
    }
  });

  test("stops where the run begins", () => {
    const timeline = open();
    for (let i = 0; i < 3; i++) timeline.stepEvent();
    for (let i = 0; i < 3; i++) expect(timeline.stepBack()).toBe(true);
    expect(timeline.stepBack()).toBe(false);
    expect(timeline.run.world.steps).toBe(0);
  });
});

const KILL: Action = { kind: "crash_node", target: "n3" };

describe("branches", () => {
  test("acting at the frontier goes on in the same branch, acting in the past opens one and keeps the old future", () => {
    const timeline = open("learning-cluster");
    timeline.advance(SECOND_US, ALL);
    timeline.act({ kind: "pause_node", target: "n2" });
    timeline.advance(3 * SECOND_US, ALL);
    expect(timeline.branches).toHaveLength(1);
    const future = viewport(timeline);
    go(timeline, toTime(2 * SECOND_US));
    timeline.act(KILL);
    timeline.advance(3 * SECOND_US, ALL);
    expect(timeline.branches.map(({ name }) => name)).toEqual(["main", "crash node n3 at 2 s"]);
    const other = viewport(timeline);
    expect(other.hash).not.toBe(future.hash);
    const [main, second] = timeline.branches;
    if (main === undefined || second === undefined) throw new Error("two branches");
    const toMain = timeline.open(main, 3 * SECOND_US);
    arriveAt(timeline, toMain);
    expect(viewport(timeline)).toEqual(future);
    const toSecond = timeline.open(second);
    arriveAt(timeline, toSecond);
    expect(viewport(timeline)).toEqual(other);
  });

  test("a branch is the run that its journal gives from the start", () => {
    const timeline = open("learning-cluster");
    timeline.advance(3 * SECOND_US, ALL);
    go(timeline, toTime(1_500_000));
    timeline.act(KILL);
    timeline.advance(2 * SECOND_US, ALL);
    timeline.act({ kind: "restart_node", target: "n3" });
    timeline.advance(3 * SECOND_US, ALL);
    go(timeline, toTime(1_700_000));
    timeline.act({ kind: "partition", target: "network", group: ["n1", "n2"] });
    timeline.advance(4 * SECOND_US, ALL);
    const { inputs, hash, untilUs } = journalOf(timeline.run.world);
    const again = openRun("learning-cluster", 5, { inputs });
    again.advance(untilUs, ALL);
    expect(again.world.hash()).toBe(hash);
  });

  test("an input given before others that are to come takes its place among them", () => {
    const inputs = [
      { atUs: 2 * SECOND_US, action: KILL },
      { atUs: 2_500_000, action: { kind: "restart_node", target: "n3" } as const },
    ];
    const timeline = new Timeline({ run: openRun("learning-cluster", 5, { inputs }) });
    timeline.advance(SECOND_US, ALL);
    timeline.act({ kind: "pause_node", target: "n1" });
    timeline.advance(4 * SECOND_US, ALL);
    const journal = journalOf(timeline.run.world);
    expect(journal.inputs.map(({ atUs }) => atUs)).toEqual([SECOND_US + 1, 2 * SECOND_US, 2_500_000]);
    const again = openRun("learning-cluster", 5, { inputs: journal.inputs });
    again.advance(4 * SECOND_US, ALL);
    expect(again.world.hash()).toBe(timeline.run.world.hash());
  });

  test("the trace never shows events of another branch", () => {
    const timeline = open("learning-cluster", 5, 200);
    timeline.advance(3 * SECOND_US, ALL);
    go(timeline, toTime(SECOND_US));
    timeline.act(KILL);
    timeline.advance(3 * SECOND_US, ALL);
    const [main, second] = timeline.branches;
    for (const [branch, us] of [
      [main, 2_200_000],
      [second, 2_400_000],
      [main, 1_300_000],
      [second, 1_100_000],
      [main, 3 * SECOND_US],
    ] as const) {
      if (branch === undefined) throw new Error("two branches");
      const target = timeline.open(branch, us);
      arriveAt(timeline, target);
      const alone = openRun("learning-cluster", 5, { inputs: branch.given });
      alone.advance(us, ALL);
      for (const [i, node] of timeline.run.world.nodes.entries()) {
        const truth = alone.world.nodes[i];
        for (let seq = node.trace.oldest(); seq <= node.trace.seq; seq++) {
          const record = node.trace.read(seq);
          if (record !== undefined) expect(withoutSlots(record)).toBe(withoutSlots(truth?.trace.read(seq)));
        }
      }
    }
  });
});

describe("undo", () => {
  test("takes the last intervention back to just before it, and redo brings it back", () => {
    const timeline = open("learning-cluster");
    timeline.advance(SECOND_US, ALL);
    timeline.act(KILL);
    timeline.advance(2 * SECOND_US, ALL);
    const done = viewport(timeline);
    arrive(timeline, timeline.undo());
    expect(timeline.run.world.nowUs).toBe(SECOND_US);
    expect(timeline.branch.name).toBe("without crash node n3");
    expect(timeline.undoable()).toBeUndefined();
    arrive(timeline, timeline.redo());
    expect(viewport(timeline)).toEqual(done);
  });

  test("of an intervention that opened a branch returns to the branch it left", () => {
    const timeline = open("learning-cluster");
    timeline.advance(3 * SECOND_US, ALL);
    go(timeline, toTime(SECOND_US));
    timeline.act(KILL);
    timeline.advance(2 * SECOND_US, ALL);
    arrive(timeline, timeline.undo());
    expect(timeline.branch.name).toBe("main");
    expect(timeline.run.world.nowUs).toBe(SECOND_US);
    expect(timeline.branches).toHaveLength(2);
  });

  function arrive(timeline: Timeline, move: ReturnType<Timeline["undo"]>): void {
    if (move === undefined) throw new Error("nothing to undo or redo");
    arriveAt(timeline, move.target);
    move.onArrival?.();
  }
});

describe("checkpoints", () => {
  test("stay within the budget, and what was given up is counted", () => {
    const timeline = open("learning-cluster", 5, 100, 8_000_000);
    timeline.advance(6 * SECOND_US, ALL);
    const { bytes, thinned, checkpoints } = timeline.recording();
    expect(bytes).toBeLessThanOrEqual(8_000_000);
    expect(thinned).toBeGreaterThan(0);
    expect(checkpoints).toBeGreaterThan(1);
    go(timeline, toTime(SECOND_US));
    const fresh = open("learning-cluster");
    fresh.advance(SECOND_US, ALL);
    expect(viewport(timeline)).toEqual(viewport(fresh));
  });
});

describe("the density of events", () => {
  test("adds up to the events of the branch, after any forks and seeks", () => {
    const timeline = open();
    timeline.advance(4 * SECOND_US, ALL);
    go(timeline, toTime(1_250_000));
    timeline.fork("again");
    timeline.advance(2 * SECOND_US, ALL);
    go(timeline, toTime(SECOND_US));
    timeline.advance(3 * SECOND_US, ALL);
    const { density, frontier } = timeline.branch;
    expect(density.counts.reduce((sum, count) => sum + count, 0)).toBe(frontier.events);
  });
});

describe("random moves", () => {
  type MoveMade =
    { readonly kind: "seek"; readonly us: number } | { readonly kind: "back" | "on"; readonly count: number };
  const moveMade: fc.Arbitrary<MoveMade> = fc.oneof(
    fc.record({ kind: fc.constant("seek" as const), us: fc.integer({ min: 0, max: 6 * SECOND_US }) }),
    fc.record({
      kind: fc.constantFrom("back" as const, "on" as const),
      count: fc.integer({ min: 1, max: 12 }),
    }),
  );

  test("end in the moment one would have come to straight", async () => {
    const straight = open();
    straight.advance(6 * SECOND_US, ALL);
    const end = viewport(straight);
    await fc.assert(
      fc.property(fc.array(moveMade, { maxLength: 30 }), (moves) => {
        const timeline = open();
        timeline.advance(3 * SECOND_US, ALL);
        for (const move of moves) {
          if (move.kind === "seek") go(timeline, toTime(move.us));
          else
            for (let i = 0; i < move.count; i++)
              move.kind === "back" ? timeline.stepBack() : timeline.stepEvent();
        }
        go(timeline, toTime(6 * SECOND_US));
        expect(viewport(timeline)).toEqual(end);
      }),
      { numRuns: 25 },
    );
  });
});
