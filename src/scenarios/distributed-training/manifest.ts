/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "distributed-training",
  title: "Distributed training",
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
      provides: ["platform"],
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
      provides: ["platform"],
      preset: { scripted: false },
    },
    {
      id: "variable-rollback",
      title: "Automatic hyperparameter rollback",
      chapter: "tuning",
      summary:
        "Propose a much larger learning rate. It wins the vote, then degrades training, fails its probation and is rolled back.",
      question: "Agents vote on their training settings. What if they accept a change that does harm?",
      keywords: ["rollback", "guard", "regression", "learning rate", "universal variables"],
      position: 210,
      mainParameters: ["learningRate", "agentsPerNode"],
      defaultSpeed: 0.5,
      opensWith: "coordination",
      provides: ["platform"],
      preset: { scripted: false },
    },
  ],
} as const satisfies FolderManifest;
