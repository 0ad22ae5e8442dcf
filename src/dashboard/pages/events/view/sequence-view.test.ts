// @module-tag slow
// The sequence diagram of Events, on a real run and on a small written history.
import { describe, expect, test } from "vitest";
import { eventIdText, parseEventId, whyChain } from "#analysis/narration/why.ts";
import { readNewestEvents } from "#analysis/run/trace-tails.ts";
import { Trace } from "#beam/kernel/index.ts";
import { sequenceFixture } from "#testing/testkit/assigns/sequence.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createSequenceView } from "./sequence-view.ts";

const PAUSED = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

describe.each(["nodes", "processes"])("a Raft cluster on lifelines of %s", (mode) => {
  const run = openRun("raft-basics", 42);
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const look = (params = {}) => createSequenceView().render(run, PAUSED, { mode, ...params });

  test("marks every cause of the selected event as before it, and leaves the run as it was", () => {
    const hash = run.world.hash();
    let causes = 0;
    for (const { event } of look().arrows.slice(-10)) {
      const rows = look({ select: event, local: true }).arrows;
      for (const { node, seq } of whyChain(run.world.nodes, parseEventId(event)).records) {
        const row = rows.find((one) => one.event === eventIdText(node, seq) && one.event !== event);
        if (row === undefined) continue;
        expect(row.relation).toBe("before");
        causes++;
      }
    }
    expect(causes).toBeGreaterThan(10);
    expect(run.world.hash()).toBe(hash);
  });

  test("lists each row on one page, and opens on that of the selected event", () => {
    const [newest, earlier] = [look(), look({ page: 1 })];
    const ids = [...earlier.arrows, ...newest.arrows].map(({ event }) => event);
    expect(new Set(ids).size).toBe(ids.length);
    expect(look({ select: ids[0] }).arrows.map(({ event }) => event)).toEqual(ids.slice(0, -100));
  });
});

test("processes are named as in the tree, the dead ones too, and the selected one has a lifeline", () => {
  const run = openRun("supervision-basics", 42);
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  const lifelines = (params: object) => createSequenceView().render(run, PAUSED, params).participants;
  const [all, few] = [lifelines({ room: 16 }), lifelines({ room: 5 })];
  expect(all.filter(({ name }) => name === "b")).toHaveLength(4);
  const { id } = all.find((one) => !few.some((other) => other.id === one.id));
  expect(lifelines({ room: 5, with: id }).map((one) => one.id)).toContain(id);
});

test("timers do not order processes that exchange no message", () => {
  const run = openRun("supervision-basics", 42);
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  const look = (select = "") =>
    createSequenceView().render(run, PAUSED, { room: 24, local: true, select }).arrows;
  const job = look().findLast(({ text }) => text === "handled job");
  const others = look(job.event).filter(({ text, to }) => text === "handled job" && to !== job.to);
  expect(new Set(others.map(({ relation }) => relation))).toEqual(new Set(["concurrent"]));
});

test("the events begin where the first trace runs out", () => {
  const nodes = [200, 10].map((count, index) => {
    const home = { index, nowUs: 0 };
    const trace = new Trace(home, 128);
    for (; home.nowUs < count; home.nowUs++) trace.record(2, 1, index, 0, index, 0, "tick");
    return { trace };
  });
  expect(new Set(readNewestEvents(nodes, 1_000).map(({ node }) => node))).toEqual(new Set([0]));
});

describe("a written history", () => {
  const look = (select = "", other = "") => sequenceFixture(1_020_000, { select, other });

  test("has an arrow for each message, and a row for a send only if it is lost", () => {
    const rows = look().arrows.filter(({ text }) => !text.startsWith("node started"));
    expect(rows.map(({ event, from, to, trouble }) => [event, from, to, trouble])).toEqual([
      ["n2#3", 0, 1, undefined],
      ["n3#6", 0, 2, undefined],
      ["n3#7", 2, 0, "lost"],
      ["n1#7", 1, 0, undefined],
    ]);
  });

  test("says of each row whether it is ordered or concurrent", () => {
    const { arrows, selected } = look("n2#3");
    expect(Object.fromEntries(arrows.map(({ event, relation }) => [event, relation]))).toEqual({
      ...{ "n1#1": "before", "n2#1": "before", "n3#1": "concurrent", "n2#3": "same" },
      ...{ "n3#6": "concurrent", "n3#7": "concurrent", "n1#7": "after" },
    });
    expect(selected).toMatchObject({
      before: 7,
      after: 3,
      concurrent: 8,
      clock: [
        ["n1", 5],
        ["n2", 3],
      ],
    });
  });

  test("counts and marks the messages between two events", () => {
    expect(look("n1#3", "n1#7").selected?.other).toMatchObject({ relation: "before", messages: 0 });
    expect(look("n1#7", "n2#1").selected?.other).toMatchObject({ relation: "after", messages: 1 });
    expect(look("n2#3", "n3#5").selected?.other).toMatchObject({ relation: "concurrent", messages: 0 });
    const path = look("n1#2", "n2#4").arrows.filter(({ isOnPath }) => isOnPath);
    expect(path.map(({ event }) => event)).toEqual(["n1#2", "n2#3", "n2#4"]);
  });

  test("selects no event that it does not have", () => {
    expect([look("n1#99").selected, look("n9#1").selected, look("n1").selected]).toEqual([null, null, null]);
  });
});
