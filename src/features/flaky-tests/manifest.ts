/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "flaky-tests",
  title: "Flaky tests",
  scenarios: [
    {
      id: "true-tests",
      title: "Tests that tell the truth",
      group: "Load",
      summary:
        "The same test over and over. One sleeps and hopes, one waits to be told, one measures a slower service, one leaves things behind. Whom do you believe?",
      position: 380,
      defaultSpeed: 1,
      opensWith: "telemetry",
    },
  ],
} as const satisfies FeatureManifest;
