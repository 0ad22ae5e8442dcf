/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "data-parallel",
  title: "Data-parallel training",
  scenarios: [
    {
      id: "straggler",
      title: "The slowest of eight",
      group: "Learning agents",
      summary:
        "Eight workers train one model, and one of them is four times slower. Wait for it, do without it, or wait for nobody?",
      position: 140,
      defaultSpeed: 1,
      opensWith: "telemetry",
    },
  ],
} as const satisfies FeatureManifest;
