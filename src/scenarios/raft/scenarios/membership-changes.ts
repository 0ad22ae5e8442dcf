/**
 * membership-changes: for campaigns. While clients go on, five servers shrink to one and grow again, by removals,
 * demotions and joint changes, some of which take the vote from the leader itself.
 */

import type { Scenario } from "#beam/world/scenario.ts";
import { type Rota, STEWARD_MODULE } from "../model/steward.ts";
import { registersBoot, registersScenario } from "./registers.ts";
import { staggered } from "./under-fire.ts";

/** Always a voter or a learner, so that the steward sees each change being committed. */
const STEWARD_NODE = 2;

const ROTA: Rota = {
  everyUs: 200_000,
  patienceUs: 2_000_000,
  steps: [
    [{ server: 4, become: "removed" }],
    [{ server: 0, become: "removed" }],
    [{ server: 3, become: "learner" }],
    [{ server: 2, become: "learner" }],
    [
      { server: 2, become: "voter" },
      { server: 3, become: "voter" },
      { server: 1, become: "removed" },
    ],
    [0, 1, 4].map((server) => ({ server, become: "voter" })),
  ],
};

export const membershipChanges: Scenario = {
  ...registersScenario,
  id: "membership-changes",
  changesMembership: true,
  title: "Membership changes",
  summary:
    "Five Raft servers shrink to one and grow again by removal, demotion and joint consensus. For campaigns.",
  campaignParameters: { ...registersScenario.campaignParameters, clientsPerNode: 1 },
  code: (...given) => [...registersScenario.code(...given), STEWARD_MODULE],
  boot: (node, parameters) =>
    registersBoot(node, parameters, staggered(node), node === STEWARD_NODE ? ROTA : undefined),
};
