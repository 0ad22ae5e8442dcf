/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "black-box",
  title: "Black-box optimisation",
  provides: ["objective"],
  scenarios: [
    {
      id: "objective",
      title: "Black-box optimisation",
      chapter: "own",
      summary:
        "Workers on three nodes evaluate an objective function at the points that a study suggests. Compare samplers, kill a worker, or write your own objective in the editor.",
      question: "Three workers search for a function's lowest value. What is lost if one is killed?",
      keywords: ["search space", "objective", "trials_dataframe", "sampler", "Optuna", "Branin"],
      position: 185,
      defaultSpeed: 1,
      opensWith: "trials",
    },
  ],
  pages: [
    {
      id: "trials",
      title: "Trials",
      needs: ["objective"],
      hint: "The study's trials, and the best value so far",
      icon: "M3 4v13h14M6 6v0M9 11v0M12 9v0M15 14v0",
    },
  ],
} as const satisfies FolderManifest;
