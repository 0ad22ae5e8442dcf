// @module-tag gate
// The campaign seeds that have ever failed, through the subcommand itself.

import { afterEach, expect, test, vi } from "vitest";
import { campaignCommand } from "./campaign.ts";

/** To add one, copy what a failure prints after "reproduce: mabeam campaign". */
const REGRESSIONS = [
  // A paused leader regains a follower whose pre-vote is still in flight.
  "--scenario ml-sessions --first 18 --seeds 1",
  // A root supervisor is still shutting down at the second heal.
  "--scenario boosting --first 10 --seeds 1",
  // An intermittent link would go down again after the heal.
  "--scenario edge --first 4 --seeds 1",
  // A migration waits for its agent's vote.
  "--scenario weighted-voting --first 20 --seeds 1",
  // An agent acknowledges a version, and then blocks in the same handler.
  "--scenario agent-memory --first 20270101 --seeds 1 --preset",
  // A forged vote waits for an open proposal on its variable.
  "--scenario security --first 22005 --seeds 1 --preset",
  // A crash damages an agent's checkpoint, and with it the fencing tokens.
  "--scenario variable-rollback --first 27005 --seeds 1 --preset",
  // A majority of the pods is still restarting after the heal, so no election can succeed yet.
  "--scenario kubernetes --first 1020003 --seeds 1 --preset",
  // An agent starts while a change is on probation, with the models from before and after that change.
  "--scenario weighted-voting --first 1100001 --seeds 1 --preset",
  // A pod's crash is noticed in the step in which a rolling update has just replaced a lower ordinal.
  "--scenario kubernetes --first 48 --seeds 1",
  // A request waits while most pods are starting.
  "--scenario kubernetes --first 1810003 --seeds 1 --preset",
  // A node restarts before its peers have noticed its crash, and then crashes again.
  "--scenario torn-write --first 1800005 --seeds 1",
  // Hundreds of proposals wait on a device, and their retries would fill its link.
  "--scenario edge --first 1830002 --seeds 1 --preset",
  // A model takes seconds on a device's link, and Raft's replies are sent after it.
  "--scenario edge --first 8800301 --seeds 1 --preset --set bandwidthKbps=64",
  // The leader's heartbeats and appends alone would fill the link.
  "--scenario edge --first 8800302 --seeds 1 --preset --set bandwidthKbps=16",
];

afterEach(() => vi.restoreAllMocks());

test.each(REGRESSIONS)("mabeam campaign %s", async (line) => {
  const args = line.split(" ").map((word) => word.replace(/^(["'])(.*)\1$/, "$2"));
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const code = await campaignCommand.run([...args, "--threads", "1", "--json"]);
  const printed = write.mock.calls.map(([text]) => JSON.parse(text));
  expect(printed).toMatchObject([{ violation: null }, { seeds: 1, failures: 0 }]);
  expect(code).toBe(0);
});
