// @module-tag slow
/** Campaigns interrupt removals, demotions and joint changes; only the seeded bug leaves the cluster without a leader. */

import { expect, test } from "vitest";
import { membershipChanges } from "#scenarios/raft/scenarios/membership-changes.ts";
import { PHASES } from "#testing/testkit/sim/bug-seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { runSeed } from "./seed-run.ts";

function violationOf(seed: number, defects: readonly string[]): string | undefined {
  const { parameters, resources } = optionsFor("registers", seed, membershipChanges.campaignParameters);
  const options = { scenario: membershipChanges, parameters, resources, seed, defects, ...PHASES };
  return runSeed(options).violation?.checker;
}

test.each([
  { change: "removal", seed: 4 },
  { change: "demotion", seed: 8 },
  { change: "joint change", seed: 12 },
])("an interrupted $change, seed $seed", { timeout: 120_000 }, ({ seed }) => {
  expect(violationOf(seed, [])).toBeUndefined();
  expect(violationOf(seed, ["raft_leaving_server_never_campaigns"])).toBe("raft_liveness");
});

test("leaders that remove themselves between two looks count as progress", { timeout: 120_000 }, () => {
  expect(violationOf(5, [])).toBeUndefined();
});
