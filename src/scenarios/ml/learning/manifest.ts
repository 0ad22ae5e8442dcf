/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../../analysis/catalog.ts";

export const manifest = {
  id: "learning",
  title: "Learning cluster",
  provides: ["variables", "raft"],
  scenarios: [
    {
      id: "learning-cluster",
      title: "Distributed training with Raft voting",
      variantOf: "platform",
      listedOnlyIn: "search",
      summary:
        "Ten agents on five nodes train a digit classifier and vote on the learning rate. Kill the leader or partition the network.",
      keywords: ["learning rate", "agent", "proposal", "consensus", "leader election"],
      position: 10,
      defaultSpeed: 0.5,
    },
    {
      id: "partition-3-2",
      title: "Network partition during training",
      variantOf: "platform",
      listedOnlyIn: "search",
      summary:
        "Ten agents train on five nodes. Cut off the leader with one follower: only the majority can commit proposals.",
      keywords: ["netsplit", "quorum", "majority", "minority"],
      position: 200,
      defaultSpeed: 0.5,
      preset: { scripted: false },
    },
    {
      id: "variable-rollback",
      title: "Automatic hyperparameter rollback",
      chapter: "tuning",
      summary:
        "Propose a much larger learning rate. It wins the vote, then degrades training, and the rollback guard reverts it.",
      question: "Agents vote on their training settings. What if they accept a change that does harm?",
      keywords: ["rollback", "guard", "regression", "learning rate", "universal variables"],
      position: 210,
      mainParameters: ["learningRate", "agentsPerNode"],
      defaultSpeed: 0.5,
      opensWith: "rollout",
      provides: ["guard"],
      // The models learn so slowly that a large rate looks better to the voters for a long time.
      preset: { scripted: false, learningRate: 0.000_5 },
    },
  ],
  pages: [
    {
      id: "rollout",
      title: "Rollout",
      needs: ["guard"],
      hint: "A change's vote, probation and rollback",
      page: "Decisions",
      position: 0,
    },
  ],
} as const satisfies FeatureManifest;
