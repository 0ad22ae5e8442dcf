/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "boosting",
  title: "Gradient boosting",
  npm: ["valibot"],
  platformFeature: { id: "boosting", title: "Gradient boosting", summary: "Agents grow trees from shards." },
  scenarios: [
    {
      id: "boosting",
      title: "Distributed gradient boosting",
      group: "Training to serving",
      summary: "Agents grow trees from their shards' histograms. Kill one: is the model still the same?",
      keywords: ["XGBoost", "LightGBM"],
      position: 23.5,
      defaultSpeed: 1,
      provides: ["platform"],
      preset: { levelMs: 250 },
    },
  ],
} as const satisfies FeatureManifest;
