/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "logical-clocks",
  title: "Logical clocks",
  scenarios: [
    {
      id: "letters",
      title: "Letters",
      group: "Network and nodes under fire",
      summary:
        "Three nodes write to each other, and each puts its own time of day on its letters. Which came first? Set a clock wrong and look again.",
      position: 370,
      defaultSpeed: 0.05,
      opensWith: "spacetime",
    },
  ],
} as const satisfies FeatureManifest;
