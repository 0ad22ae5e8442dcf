// @module-tag slow

import { expect, test } from "vitest";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readElectionOn } from "#foundation/election/index.ts";
import { openRun, scenarioNamed } from "#testing/testkit/sim/open-run.ts";

function play(id: string, plan: string, seconds: number) {
  const run = openRun(id, 1, { inputs: scriptOf(plan, scenarioNamed(id).actions) });
  const events = [];
  run.onDomainEvent = (event) => events.push(event);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return { world: run.world, events };
}

function eventsOf(run, name: string) {
  return run.events.filter((event) => event.name === name);
}

test.each(["cluster-services", "bully-election"])("in %s a leader that resigns is succeeded", (id) => {
  const { leader } = readElectionOn(play(id, "", 1.5).world.nodes[0]);
  const follower = `n${((leader + 1) % 5) + 1}`;
  const run = play(id, `at 1.4 s: let ${follower} resign\nat 1.5 s: let n${leader + 1} resign`, 2.9);
  const [handover, ...others] = eventsOf(run, "election.handed_over");
  expect(others).toEqual([]);
  expect(handover.node).toBe(leader);
  expect(handover.data.leader).not.toBe(leader);
  expect(eventsOf(run, "election.resigned")).toHaveLength(1);
});

test("a node that leaves is known to have left, and is not suspected", () => {
  const run = play(
    "cluster-services",
    "at 2 s: let n2 leave the membership\nat 3 s: let n2 leave the membership",
    20,
  );
  const about = (name: string) => eventsOf(run, name).filter(({ data }) => data.member === 1);
  expect(new Set(about("membership.left").map(({ node }) => node)).size).toBe(4);
  expect(about("membership.died")).toEqual([]);
});
