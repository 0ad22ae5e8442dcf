// Actions on the Raft servers, as the consensus page sends them.

import { expect, it } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { checkAction } from "#beam/world/check-action.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { readConsensus } from "#testing/testkit/sim/read-consensus.ts";

function leadersOf({ world }: Run): readonly (readonly [node: number, term: number])[] {
  return readConsensus(world)
    .filter(({ role, up }) => up && role === "leader")
    .map(({ node, term }) => [node, term]);
}

/** Five servers that have had a leader for a while, and one that follows it. */
function settled(seed: number) {
  const run = openRun("two-halves", seed);
  run.advance(2 * SECOND_US, Number.POSITIVE_INFINITY);
  const [[leader, term]] = leadersOf(run) as readonly [readonly [number, number]];
  const pass = (us: number) => run.advance(run.world.nowUs + us, Number.POSITIVE_INFINITY);
  return { run, leader, term, follower: (leader % 5) + 1, pass };
}

it("the leader hands over to the server that is to lead", () => {
  const { run, term, follower, pass } = settled(1);
  giveInput(run.world, { kind: "transfer_leadership", target: `n${follower}` });
  pass(SECOND_US / 10);
  expect(leadersOf(run)).toEqual([[follower, term + 1]]);
});

it("a server that is told to campaign while the others hear a leader disturbs nobody", () => {
  const { run, leader, term, follower, pass } = settled(1);
  giveInput(run.world, { kind: "campaign", target: `n${follower}` });
  pass(SECOND_US);
  expect(leadersOf(run)).toEqual([[leader, term]]);
});

it("with aligned timers several servers stand for election at once when the leader is gone", () => {
  const { run, leader, term, pass } = settled(1);
  giveInput(run.world, { kind: "align_timers", target: "network" });
  pass(SECOND_US / 10);
  giveInput(run.world, { kind: "crash_node", target: `n${leader}` });
  pass(2 * SECOND_US);
  const candidates = run.domain
    .since(0)
    .filter(
      ({ name, data }) => name === "raft.election_started" && (data as { term: number }).term === term + 1,
    );
  expect(candidates.length).toBeGreaterThan(1);
  expect(leadersOf(run)).toHaveLength(1);
});

it("an order without anybody to take it is refused with a reason", () => {
  const { run, follower, pass } = settled(1);
  giveInput(run.world, { kind: "crash_node", target: `n${follower}` });
  pass(1);
  const target = `n${follower}`;
  expect(checkAction(run.world, { kind: "campaign", target })).toBe(`${target} runs no consensus server now`);
  expect(checkAction(run.world, { kind: "campaign", target: "n9" })).toBe(
    'there is no node "n9"; nodes are n1 to n5',
  );
});
