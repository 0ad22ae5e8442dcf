/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "automl",
  title: "AutoML",
  platformFeature: { id: "automl", title: "AutoML", summary: "Agents search for the best pipeline." },
  scenarios: [
    {
      id: "automl",
      title: "AutoML pipeline search",
      chapter: "tuning",
      summary:
        "Agents improve a pipeline of preprocessing and a model, one step at a time. Do they beat random search on an unseen test split?",
      question: "Can agents improve a weak model one change at a time, and beat a random search?",
      keywords: ["model selection", "random forest", "PCA", "data leakage", "ML pipelines"],
      position: 23,
      mainParameters: ["searchStrategy", "selection", "rounds"],
      defaultSpeed: 2,
      opensWith: "pipelines",
      provides: ["platform"],
      preset: {
        searchStrategy: "evolution",
        randomBaseline: true,
        holdTest: true,
        rounds: 1,
        phaseMs: 400,
      },
    },
  ],
  pages: [
    {
      id: "pipelines",
      title: "Pipelines",
      hint: "Proposed and selected pipelines of each round, and the test score",
      icon: "M2 8h4v4H2zM8 8h4v4H8zM14 8h4v4h-4zM6 10h2M12 10h2",
    },
  ],
} as const satisfies FolderManifest;
