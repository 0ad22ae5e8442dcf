// Shows what happens in figure 8 of the Raft paper if a leader commits an earlier term's entry by counting its replicas.

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { readConsensus } from "#testing/testkit/sim/read-consensus.ts";
import { figure8 } from "./figure-8.ts";

const END_US = 7_000_000;

function play(run: Run): Run {
  while (run.world.nextTimeUs() <= END_US) run.step();
  return run;
}

it("the write that had reached a majority is gone everywhere, and nobody was promised anything", () => {
  const run = play(openRun("figure-8", 1));
  expect(run.checks.firstViolation).toBeUndefined();
  const servers = readConsensus(run.world);
  expect(servers.map(({ logTerms }) => logTerms)).toEqual(new Array(5).fill([1, 2, 4]));
});

it("a leader that counts it as committed breaks every promise that follows from that one", () => {
  const parameters = { heartbeatMs: 100, writeEveryMs: 60_000 };
  const options = { scenario: figure8, seed: 1, parameters, resources: {} };
  const { checks } = play(new Run({ ...options, defects: ["raft_commits_old_term"] }));
  const broken = checks.states().flatMap(({ id, violation }) => (violation === undefined ? [] : [id]));
  expect(broken).toEqual(
    expect.arrayContaining([
      "raft_current_term_commit",
      "raft_leader_completeness",
      "raft_state_machine_safety",
    ]),
  );
});
