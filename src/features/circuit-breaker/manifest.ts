/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "circuit-breaker",
  title: "Circuit breaker",
  scenarios: [
    {
      id: "fail-fast",
      title: "Fail fast",
      group: "Load",
      summary:
        "Three shops ask a healthy stock and reviews that fall silent after 5 s. One waits, one tries again, one fails fast. Who can still sell?",
      position: 110,
      defaultSpeed: 1,
      opensWith: "telemetry",
    },
  ],
} as const satisfies FeatureManifest;
