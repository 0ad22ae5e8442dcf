/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

const shared = {
  defaultSpeed: 1,
  opensWith: "coordination",
  provides: ["platform"],
} as const;

/** Agents make no proposals of their own, which would push the scenario's vote out of the picture. */
const SCRIPT_ONLY = { trialEveryTasks: 0 } as const;

/** A model is served within two seconds and under a steady load, so that a vote on the batch size soon has its measurements. */
export const SERVED_VOTE = {
  tuning: "off",
  trafficPattern: "steady",
  warmUpTasks: 2,
  canaryRequests: 30,
  learningRate: 0.1,
  momentum: 0.7,
  batchSize: 16,
} as const;

export const manifest = {
  id: "protocols",
  title: "Coordination protocols",
  scenarios: [
    {
      ...shared,
      id: "voting-protocols",
      title: "Voting protocols compared",
      chapter: "agents",
      summary:
        "Ten honest agents want different batch sizes. Majority, negotiation and auction turn the same ballots into different decisions.",
      question: "Do the same ten ballots give another decision under another voting rule?",
      keywords: ["coordination protocols", "majority vote", "unanimity", "utilitarian", "social choice"],
      position: 11,
      mainParameters: ["protocol", "requestsPerSecond", "latencyObjectiveMs"],
      provides: ["platform", "serving"],
      defaultSpeed: 2,
      preset: SCRIPT_ONLY,
    },
    {
      ...shared,
      id: "weighted-voting",
      title: "Weighted voting",
      variantOf: "voting-protocols",
      summary:
        "Votes are weighted by measured expertise, so three experienced agents can outvote four new ones. A cap keeps two liars from winning.",
      question: "Experts' votes count more. Can two agents win a vote by lying about their expertise?",
      keywords: ["expertise", "Gini", "entropy"],
      position: 13,
      mainParameters: ["weightCapPercent", "protocol"],
      defaultSpeed: 2,
      preset: {
        ...SCRIPT_ONLY,
        ...SERVED_VOTE,
        with: "serving",
        taskEveryMs: 250,
        requestsPerSecond: 60,
        maxBatchSize: 2,
      },
    },
    {
      ...shared,
      id: "iterative-refinement",
      title: "Iterative refinement",
      variantOf: "voting-protocols",
      summary:
        "Agents improve a proposed value in rounds of suggestions and feedback, until a stop rule holds.",
      question: "Can agents improve a proposed learning rate, round by round, before they vote on it?",
      keywords: ["convergence", "stop rule", "negotiation"],
      position: 14,
      mainParameters: ["protocolRounds", "qualityPercent", "convergence"],
      defaultSpeed: 2,
      // A round takes up to four seconds.
      preset: { ...SCRIPT_ONLY, protocolRounds: 3 },
    },
    {
      ...shared,
      id: "hierarchical-consensus",
      title: "Hierarchical consensus",
      variantOf: "voting-protocols",
      summary:
        "Nine agents vote in three clusters, so that no process has to receive all ballots. A representative that stops is replaced.",
      question: "Nine agents vote through three representatives, who share the counting. What if two stop?",
      keywords: ["representative", "delegation", "hierarchy"],
      position: 15,
      mainParameters: ["clusterSize", "nodes", "agentsPerNode"],
      preset: SCRIPT_ONLY,
    },
  ],
} as const satisfies FolderManifest;
