import { expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { Timeline } from "./timeline.ts";

const ALL = Number.POSITIVE_INFINITY;

test("a class's tally, even one given in the past, leaves the run's events and later faults as they were", () => {
  const crash = { atUs: 2 * SECOND_US, action: { kind: "crash_node", target: "n1" } } as const;
  const timeline = new Timeline({ run: openRun("learning-cluster", 5, { inputs: [crash] }) });
  const { run } = timeline;
  const outcome = () => ({
    events: run.world.events,
    states: run.world.nodes.map((node) => [node.up, node.nextTimeUs()]),
    metrics: run.metrics(),
    narrated: run.notes.map(({ record }) => record),
  });
  timeline.advance(3 * SECOND_US, ALL);
  const before = outcome();
  const target = { kind: "time", us: SECOND_US } as const;
  timeline.seek(target);
  timeline.goTowards(target, ALL);
  timeline.act({
    kind: "class_tally",
    target: "network",
    round: 1,
    question: "?",
    students: 1,
    counts: "1 n1",
  });
  timeline.advance(3 * SECOND_US, ALL);
  expect(run.world.givenInputs().map(({ action }) => action.kind)).toEqual(["class_tally", "crash_node"]);
  expect(outcome()).toEqual(before);
});
