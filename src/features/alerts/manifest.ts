/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "alerts",
  title: "Alerts and incidents",
  scenarios: [
    {
      id: "wake-me",
      title: "Wake me when it matters",
      group: "Load",
      summary: "Servers fall ill and say nothing. Which rule wakes you in time, and which for nothing?",
      position: 120,
      defaultSpeed: 20,
      opensWith: "telemetry",
    },
    {
      id: "on-call",
      title: "On call",
      group: "Load",
      summary:
        "Four servers answer one desk, until answers become slow. What has happened, and to which of them?",
      position: 130,
      defaultSpeed: 5,
      opensWith: "telemetry",
    },
  ],
} as const satisfies FeatureManifest;
