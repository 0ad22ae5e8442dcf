/** Campaigns interrupt removals, demotions and joint changes; only the planted defect leaves the cluster without a leader. */

import { expect, test } from "vitest";
import { optionsFor } from "../../testkit/sim/open-run.ts";
import { PHASES } from "../../testkit/sim/planted-seeds.ts";
import { membershipChanges } from "../scenarios/membership-changes.ts";
import { runSeed } from "./seed-run.ts";

test.each([
  { change: "removal", seed: 4 },
  { change: "demotion", seed: 8 },
  { change: "joint change", seed: 12 },
])("an interrupted $change, seed $seed", { timeout: 120_000 }, ({ seed }) => {
  const { parameters, resources } = optionsFor("registers", seed, membershipChanges.campaignParameters);
  const options = { scenario: membershipChanges, parameters, resources, seed, ...PHASES };
  expect(runSeed({ ...options, defects: [] }).violation).toBeUndefined();
  const planted = runSeed({ ...options, defects: ["raft_leaving_server_never_campaigns"] });
  expect(planted.violation?.checker).toBe("raft_liveness");
});
