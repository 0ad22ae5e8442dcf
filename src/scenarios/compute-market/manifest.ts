/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "compute-market",
  title: "Agent economics",
  platformFeature: {
    id: "compute-market",
    title: "Compute market",
    summary: "Agents bid for training time and trade models.",
    exclusive: ["whether agents share their models"],
  },
  scenarios: [
    {
      id: "compute-market",
      title: "Compute market for learning agents",
      chapter: "agents",
      summary:
        "Learning agents bid for training time, trade models and bet on proposals. What they win changes their accuracy.",
      question: "Agents bid for time to train. Does it pay to bid more than that time is worth?",
      keywords: [
        "marketplace",
        "call market",
        "market maker",
        "reverse auction",
        "ledger",
        "economics",
        "resource allocation",
      ],
      position: 175,
      mainParameters: ["auction", "bidPercent", "slots"],
      defaultSpeed: 1,
      opensWith: "compute-market",
      provides: ["platform"],
    },
  ],
  pages: [
    {
      id: "compute-market",
      title: "Auctions",
      hint: "Bids for training slots, resale and accuracy",
      icon: "M3 15l4-5 4 3 6-8M13 5h4v4",
      page: "Economy",
      position: 1,
    },
    {
      id: "marketplace",
      title: "Marketplace",
      hint: "Model listings, reputation, audits and prediction markets",
      page: "Economy",
      position: 2,
    },
    {
      id: "incentives",
      title: "Incentives",
      hint: "What cheating earns, with and without nine mechanisms",
      page: "Economy",
      position: 3,
    },
  ],
} as const satisfies FolderManifest;
