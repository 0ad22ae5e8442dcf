/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "agreement",
  title: "Replication protocols under partition",
  scenarios: [
    {
      id: "last-seats",
      title: "The last seats",
      group: "Agreement",
      summary:
        "One hall, five box offices, five protocols. At 12 s two offices are cut off. Who sells on, and who sells too much?",
      position: 290,
      defaultSpeed: 1,
      opensWith: "consensus",
    },
  ],
} as const satisfies FeatureManifest;
