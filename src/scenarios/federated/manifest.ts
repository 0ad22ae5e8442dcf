/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "federated",
  title: "Federated learning",
  platformFeature: {
    id: "federated",
    title: "Federated learning",
    summary: "Agents train one global model by FedAvg.",
    exclusive: ["which rows each agent trains on"],
  },
  scenarios: [
    {
      id: "federated",
      title: "Federated learning",
      chapter: "training",
      summary:
        "Clients with different data train one model by FedAvg. Poison two of them, and compare robust aggregation with the plain mean.",
      question: "Ten clients train one model without sharing data. Can two bad clients ruin it?",
      keywords: ["FedAvg", "Krum", "median", "poisoning", "non-IID"],
      position: 21,
      mainParameters: ["aggregator", "poisoned", "stragglers"],
      defaultSpeed: 2,
      opensWith: "federated",
      provides: ["platform"],
      preset: {
        aggregator: "multi_krum",
        meanBaseline: true,
        stragglers: 0,
        dropoutPercent: 0,
        localTrials: true,
        trialEveryTasks: 6,
      },
    },
  ],
  pages: [
    {
      id: "federated",
      title: "Federation",
      hint: "The global model, each agent's update, attacks and aggregation rules",
      icon: "M8 8h4v4H8zM3 3l5 5M17 3l-5 5M3 17l5-5M17 17l-5-5",
    },
  ],
} as const satisfies FolderManifest;
