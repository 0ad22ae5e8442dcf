/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "boosting",
  title: "Gradient boosting",
  npm: ["comlink", "valibot"],
  platformFeature: { id: "boosting", title: "Gradient boosting", summary: "Agents grow trees from shards." },
  scenarios: [
    {
      id: "boosting",
      title: "Distributed gradient boosting",
      chapter: "training",
      summary: "Agents grow trees from their shards' histograms. Kill one: is the model still the same?",
      question: "Six agents train one model of decision trees. Is it still the same if a node crashes?",
      keywords: ["XGBoost", "LightGBM"],
      position: 23.5,
      mainParameters: ["treeDepth", "treeLearningRate", "boostingRounds"],
      defaultSpeed: 1,
      opensWith: "boosting",
      provides: ["platform"],
      preset: { levelMs: 400 },
    },
  ],
  pages: [
    { id: "boosting", title: "Boosting", hint: "Trees grown from shards", icon: "M4 17l6-14 6 14M7 10l3 7" },
  ],
} as const satisfies FolderManifest;
