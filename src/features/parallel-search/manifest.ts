/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "parallel-search",
  title: "Parallel hyperparameter search",
  scenarios: [
    {
      id: "eight-agents",
      title: "Eight agents, one learning rate",
      group: "Learning agents",
      summary:
        "Three teams look for the same learning rate: at random, each agent alone, and all together. Who finds it with the fewest trials?",
      position: 20,
      defaultSpeed: 0.05,
      opensWith: "variables",
    },
  ],
} as const satisfies FeatureManifest;
