/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../../analysis/catalog.ts";

export const manifest = {
  id: "scale",
  title: "Large systems",
  scenarios: [
    {
      id: "million",
      title: "A million processes",
      chapter: "processes",
      summary: "One node spawns a million processes. Zoom in to a single process, or kill a whole subtree.",
      keywords: ["scale", "BEAM", "lightweight processes", "process map"],
      position: 390,
      defaultSpeed: 1,
      opensWith: "density",
    },
  ],
  unlistedScenarios: ["thousand-nodes"],
} as const satisfies FeatureManifest;
