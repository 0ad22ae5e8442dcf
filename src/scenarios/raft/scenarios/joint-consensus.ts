/**
 * joint-consensus: seven nodes, five of which are Raft members. While clients keep running, a steward on n3 replaces two members,
 * including the leader, with the other two nodes, and later reverses that. Meanwhile both configurations must agree.
 * With `changes=once` it only replaces them, and with `changes=none` there is no steward.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { type Rota, STEWARD_MODULE } from "../model/steward.ts";
import { type RegistersParameters, registersBoot, registersScenario } from "./registers.ts";
import { registersUnderFire, staggered } from "./under-fire.ts";

const STEWARD_NODE = 2;

const CHANGES = [
  {
    name: "changes",
    title: "Membership changes",
    initial: "repeated",
    choices: ["repeated", "once", "none"],
  },
] as const satisfies readonly ParameterSpec[];

export type JointParameters = RegistersParameters & ParametersOf<typeof CHANGES>;

export const jointConsensus: Scenario<JointParameters> = {
  ...registersUnderFire,
  ...summaryIn(manifest, "joint-consensus"),
  nodes: 7,
  changesMembership: true,
  parameters: [...registersUnderFire.parameters, ...CHANGES],
  code: (...given) => [...registersScenario.code(...given), STEWARD_MODULE],
  boot: (node, parameters) =>
    registersBoot(node, parameters, staggered(node), node === STEWARD_NODE ? rotaOf(parameters) : undefined),
};

function rotaOf({ changes }: JointParameters): Rota | undefined {
  if (changes === "none") return undefined;
  return changes === "once"
    ? { ...ROTA, everyUs: 600_000, steps: ROTA.steps.slice(0, 2), isOnce: true }
    : ROTA;
}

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
