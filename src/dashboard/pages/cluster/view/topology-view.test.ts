// The node marked as leader on the stage is the one that the narration calls the leader.
import { describe, expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { runFacts } from "#worker/views/run-facts.ts";
import { createTopologyView } from "./topology-view.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function stageAt(scenario: string, seed: number, us: number) {
  const run = openRun(scenario, seed);
  run.advance(us, Number.POSITIVE_INFINITY);
  const { nodes } = createTopologyView().render(run, DRIVING, {});
  const names = (test: (node: (typeof nodes)[string]) => boolean) =>
    Object.values(nodes)
      .filter(test)
      .map(({ id }) => id);
  const told = run.domain.since(0).filter(({ name }) => name.endsWith("leader_elected"));
  return {
    leaders: names(({ role }) => role === "leader"),
    ofLog: names(({ leadsLog }) => leadsLog),
    named: runFacts(run, DRIVING).leader,
    elected: (by: string) => `n${(told.findLast(({ name }) => name.startsWith(by))?.node ?? -1) + 1}`,
  };
}

describe("the leader on the stage", () => {
  test("is that of the log where nobody else is elected", () => {
    const { leaders, ofLog, named, elected } = stageAt("partition-3-2", 1, 1_500_000);
    expect([leaders, ofLog, named]).toEqual([[elected("raft")], [elected("raft")], elected("raft")]);
  });

  test("is the one whom a service elects, and that of the log is told apart", () => {
    const { leaders, ofLog, named, elected } = stageAt("bully-election", 42, 6_000_000);
    expect([leaders, named]).toEqual([[elected("election")], elected("election")]);
    expect(ofLog).toEqual([elected("raft")]);
    expect(ofLog).not.toEqual(leaders);
  });
});
