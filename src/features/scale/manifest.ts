/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "scale",
  title: "Large systems",
  scenarios: [
    {
      id: "million",
      title: "A million processes",
      group: "Load",
      summary: "One node grows to a million processes. Zoom down to a single one, or kill a district.",
      position: 390,
      defaultSpeed: 1,
      opensWith: "density",
    },
  ],
  unlistedScenarios: ["thousand-nodes"],
} as const satisfies FeatureManifest;
