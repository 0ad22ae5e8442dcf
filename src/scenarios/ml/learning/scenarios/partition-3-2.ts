/**
 * partition-3-2: the learning cluster is cut in two, three nodes against two, and heals eight seconds later. Proposals
 * are made before, during and after: who may decide, and what becomes of the one made on the smaller side?
 */

import { summaryIn } from "../../../../analysis/catalog.ts";
import { inviteToCutMinority } from "../../../../analysis/run/invitations.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { Scenario } from "../../../../engine/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { learningCluster } from "./learning-cluster.ts";

const SCRIPTED = {
  name: "scripted",
  title: "Partition the network from 6 s to 14 s",
  initial: true,
} as const;

export const partition32: Scenario = {
  ...learningCluster,
  ...summaryIn(manifest, "partition-3-2"),
  invitation: inviteToCutMinority,
  // Two agents on a node, so that they contend for the turn to experiment.
  campaignParameters: { ...learningCluster.campaignParameters, agentsPerNode: 2 },
  parameters: [...learningCluster.parameters, SCRIPTED],
  script: [
    { atUs: 3 * SECOND_US, action: { kind: "propose", target: "learning_rate", value: 0.01 } },
    { atUs: 6 * SECOND_US, action: { kind: "partition", target: "network", group: ["n1", "n2"] } },
    { atUs: 8 * SECOND_US, action: { kind: "propose", target: "learning_rate", value: 0.02 } },
    { atUs: 14 * SECOND_US, action: { kind: "heal_all", target: "network" } },
  ],
  withParameters: ({ scripted }) => (scripted === false ? { script: [] } : {}),
};
