/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

const shared = {
  group: "Agent coordination",
  defaultSpeed: 1,
  opensWith: "coordination",
  provides: ["platform"],
} as const;

export const manifest = {
  id: "protocols",
  title: "Coordination protocols",
  scenarios: [
    {
      ...shared,
      id: "weighted-voting",
      title: "Weighted voting",
      summary:
        "Votes are weighted by measured expertise. When two new agents join, a fairness cap limits the three experienced ones.",
      keywords: ["expertise", "Gini", "entropy"],
      position: 13,
    },
    {
      ...shared,
      id: "iterative-refinement",
      title: "Iterative refinement",
      summary:
        "Agents improve a proposed value in rounds of suggestions and feedback, until a stop rule holds.",
      keywords: ["convergence", "stop rule", "negotiation"],
      position: 14,
    },
    {
      ...shared,
      id: "hierarchical-consensus",
      title: "Hierarchical consensus",
      summary:
        "Nine agents vote in three clusters. Two representatives stop during a vote, and their clusters get new ones.",
      keywords: ["representative", "delegation"],
      position: 15,
    },
  ],
  pages: [
    {
      id: "coordination",
      title: "Coordination",
      needs: ["platform"],
      hint: "Each decision as a message sequence, and all protocols compared",
      keywords: ["protocol", "session", "quorum", "Byzantine"],
      page: "Decisions",
      position: 1,
    },
  ],
} as const satisfies FeatureManifest;
