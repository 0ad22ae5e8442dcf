/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "learning",
  title: "Learning cluster",
  scenarios: [
    {
      id: "learning-cluster",
      title: "Learning cluster",
      group: "Learning agents",
      summary:
        "Five nodes, ten agents that learn to read digits and agree on a better learning rate. Kill the leader or cut the network.",
      position: 10,
      defaultSpeed: 0.5,
      pages: ["variables", "consensus"],
    },
    {
      id: "partition-3-2",
      title: "Partition 3–2",
      group: "Agreement",
      summary: "At 6 s the network is cut: n1, n2 here, n3, n4, n5 there. At 14 s it heals. Who may decide?",
      position: 200,
      defaultSpeed: 0.5,
      pages: ["variables", "consensus"],
    },
    {
      id: "variable-rollback",
      title: "Variable rollback",
      group: "Agreement",
      summary:
        "At 2 s somebody proposes to learn in far larger steps. The agents measure that it helps and agree, and then it does harm. Who takes it back?",
      position: 210,
      defaultSpeed: 0.5,
      opensWith: "variables",
      pages: ["consensus"],
    },
  ],
} as const satisfies FeatureManifest;
