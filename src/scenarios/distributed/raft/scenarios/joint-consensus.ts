/**
 * joint-consensus: seven nodes, five of which are Raft members. While clients keep running, a steward on n3 replaces two members,
 * including the leader, with the other two nodes, and later reverses that. Meanwhile both configurations must agree.
 */

import { summaryIn } from "../../../../analysis/catalog.ts";
import type { Scenario } from "../../../../engine/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { STEWARD_MODULE } from "../model/steward.ts";
import { registersBoot, registersScenario } from "./registers.ts";
import { registersUnderFire, staggered } from "./under-fire.ts";

const STEWARD_NODE = 2;

export const jointConsensus: Scenario = {
  ...registersUnderFire,
  ...summaryIn(manifest, "joint-consensus"),
  nodes: 7,
  changesMembership: true,
  code: (...given) => [...registersScenario.code(...given), STEWARD_MODULE],
  boot: (node, parameters) =>
    registersBoot(node, parameters, staggered(node), node === STEWARD_NODE ? ROTA : undefined),
};

const ROTA = {
  everyUs: 1_500_000,
  patienceUs: 2_000_000,
  steps: [
    [{ server: 5, become: "learner" }],
    [
      { server: 5, become: "voter" },
      { server: 6, become: "voter" },
      { server: 0, become: "removed" },
      { server: 1, become: "removed" },
    ],
    [{ server: 0, become: "voter" }],
    [
      { server: 1, become: "voter" },
      { server: 5, become: "removed" },
      { server: 6, become: "removed" },
    ],
  ],
} as const;
