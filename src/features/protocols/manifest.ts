/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";

const shared = {
  defaultSpeed: 1,
  opensWith: "coordination",
  provides: ["dashboard"],
  preset: { edition: NEWEST_EDITION },
} as const;

/** Agents make no proposals of their own, which would push the scenario's vote out of the picture. */
const SCRIPT_ONLY = { ...shared.preset, trialEveryTasks: 0 } as const;

export const manifest = {
  id: "protocols",
  title: "Coordination protocols",
  scenarios: [
    {
      ...shared,
      id: "weighted-voting",
      title: "Weighted voting",
      chapter: "agents",
      summary:
        "Votes are weighted by measured expertise. When two new agents join, a fairness cap limits the three experienced ones.",
      keywords: ["expertise", "Gini", "entropy"],
      position: 13,
      preset: SCRIPT_ONLY,
    },
    {
      ...shared,
      id: "iterative-refinement",
      title: "Iterative refinement",
      variantOf: "weighted-voting",
      summary:
        "Agents improve a proposed value in rounds of suggestions and feedback, until a stop rule holds.",
      keywords: ["convergence", "stop rule", "negotiation"],
      position: 14,
      // A round takes more than a second.
      preset: { ...SCRIPT_ONLY, protocolRounds: 3 },
    },
    {
      ...shared,
      id: "hierarchical-consensus",
      title: "Hierarchical consensus",
      variantOf: "weighted-voting",
      summary:
        "Nine agents vote in three clusters. Two representatives stop during a vote, and their clusters get new ones.",
      keywords: ["representative", "delegation"],
      position: 15,
      preset: SCRIPT_ONLY,
    },
  ],
  pages: [
    {
      id: "coordination",
      title: "Proposals",
      needs: ["dashboard"],
      hint: "Each proposal with its vote and its messages, and all protocols compared",
      keywords: ["trials", "coordination", "coordinator", "protocol", "vote", "quorum", "Byzantine"],
      page: "Decisions",
      position: 1,
    },
  ],
} as const satisfies FeatureManifest;
