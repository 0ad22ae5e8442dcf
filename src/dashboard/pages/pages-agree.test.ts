// @module-tag slow
// The pages agree with each other under faults, and what they say of the past stays.

import { expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { describeRequest } from "#analysis/incident/request-outcome.ts";
import { isYourProposal, withAuthor } from "#analysis/run/proposers.ts";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import {
  readAgents,
  readPlacement,
  readProposals,
  readStatus,
  takePlatformSample,
} from "#mabeam/platform/index.ts";
import { readVariables } from "#mabeam/variables/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { comparePages } from "#testing/testkit/sim/page-agreement.ts";

const ALL = Number.POSITIVE_INFINITY;

test("the pages agree under random faults", { timeout: 60_000 }, () =>
  comparePages(3, { agentsPerNode: 1, taskEveryMs: 1_000 }, 10),
);

test("an incomplete cut is named whole, with the agents that moved, and leaves an earlier vote as it was", {
  timeout: 60_000,
}, () => {
  const run = openRun("platform", 42, { checks: false });
  const { world } = run;
  const told = () => describeOutcome(run, run.notes.at(-1) ?? expect.unreachable());
  run.advance(1_000_000, ALL);
  giveInput(world, { kind: "propose", target: "batch_size", value: 128 });
  run.advance(3_000_000, ALL);
  const [vote] = readProposals(world.nodes).filter(({ by }) => by === "user");
  expect(vote?.votes.filter(({ evaluation }) => evaluation !== null)).toHaveLength(5);
  expect(isYourProposal(run, vote?.id ?? "")).toBe(true);
  expect(describeRequest(run)?.tone).toBe(vote?.state === "rejected" ? "warning" : "good");
  for (const target of ["n1-n3", "n1-n4", "n2-n3", "n2-n4"]) giveInput(world, { kind: "cut_link", target });
  run.advance(7_000_000, ALL);
  expect(told()).toMatchObject({
    tone: "warning",
    text: expect.stringMatching(
      /^The links n1-n3, n1-n4, n2-n3 and n2-n4 were cut\. .*\(3 of 5\).* 2 agents restarted on .* fenced\.$/,
    ),
  });
  expect(readStatus(world)).toMatchObject({ word: "Degraded", cause: "n3 and n4 are partly cut off" });
  expect(readPlacement(world.nodes)).toMatchObject({ running: 5, stale: 2, waiting: [] });
  expect(readProposals(world.nodes).find(({ id }) => id === vote?.id)?.votes).toEqual(vote?.votes);
});

test("an agent that is being moved, or whose node is paused, does not count as running", () => {
  const run = new Run({
    ...optionsFor("platform", 7, { nodes: 3, taskEveryMs: 2_000, trialEveryTasks: 0 }),
    checks: false,
  });
  const { world } = run;
  const seen = new Set<string>();
  const watch = (ms: number): void => {
    for (let passed = 0; passed < ms; passed += 5) {
      run.advance(world.nowUs + 5_000, ALL);
      const agents = readAgents(world.nodes);
      for (const { status, pid } of agents) if (pid !== null) seen.add(status);
      const { running, waiting } = readPlacement(world.nodes);
      expect(running).toBe(agents.filter(({ status }) => status === "running").length);
      expect(running + waiting.length).toBe(agents.length);
    }
  };
  run.advance(1_500_000, ALL);
  const { agents } = readPlacement(world.nodes);
  // A follower learns of a move one message delay after the leader, and runs its agent until then.
  for (const target of ["n1-n2", "n1-n3", "n2-n3"])
    giveInput(world, { kind: "link_quality", target, delayMs: 20 });
  const { leader } = readQuorumStatus(world) ?? expect.unreachable();
  const moved = readAgents(world.nodes).find(({ node }) => node !== leader) ?? expect.unreachable();
  giveInput(world, { kind: "migrate_agent", target: moved.agent, to: [`n${Number(leader) + 1}`] });
  watch(800);
  expect(seen).toContain("migrating");
  giveInput(world, { kind: "pause_node", target: "n3" });
  watch(5);
  const frozen = readAgents(world.nodes).filter(({ node }) => node === 2);
  expect(new Set(frozen.map(({ status }) => status))).toEqual(new Set(["paused"]));
  expect(takePlatformSample(world.nodes).running).toBe(agents - frozen.length);
});

test("a scenario's scripted proposal is not the user's", { timeout: 60_000 }, () => {
  const run = openRun("partition-3-2", 42, { checks: false });
  run.advance(3_500_000, ALL);
  const { id } =
    readVariables(run.world.nodes).proposals.find(({ proposer }) => proposer === "person") ??
    expect.unreachable();
  expect(withAuthor(run, { id, by: "user" }).by).toBe("the script");
});
