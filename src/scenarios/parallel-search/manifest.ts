/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "parallel-search",
  title: "Parallel hyperparameter search",
  scenarios: [
    {
      id: "eight-agents",
      title: "Parallel learning-rate search",
      subtitle: "Eight agents, one learning rate",
      chapter: "tuning",
      summary:
        "Three teams search for the best learning rate: at random, independently, or by sharing results. Which needs the fewest trials?",
      question: "Does sharing results find the best learning rate sooner, even in a smaller team?",
      keywords: ["random search", "hill climbing", "cooperative search", "learning rate", "agent teams"],
      position: 20,
      defaultSpeed: 0.05,
      opensWith: "tuning",
    },
  ],
} as const satisfies FolderManifest;
