/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "edge",
  title: "Edge agents",
  platformFeature: {
    id: "edge",
    title: "Edge devices",
    summary: "Some nodes are devices with little memory, bandwidth and battery.",
    exclusive: ["whether a node is a pod or a device"],
  },
  scenarios: [
    {
      id: "edge",
      title: "Edge agents",
      variantOf: "federated",
      summary:
        "Agents with little memory, bandwidth and battery train offline, and catch up when their link returns.",
      question: "What does a device do, and what does it miss, when it loses its link to the cloud?",
      keywords: ["edge computing", "IoT", "offline", "battery"],
      position: 94,
      mainParameters: ["bandwidthKbps", "batteryMillijoules", "outages"],
      defaultSpeed: 1,
      opensWith: "devices",
      provides: ["platform"],
      preset: { outages: 0, chargeMilliwatts: 80 },
    },
  ],
  pages: [
    {
      id: "devices",
      title: "Devices",
      hint: "Budgets, connectivity and catch-up of each device",
      icon: "M6 2.5h8v15H6zM9 14.5h2",
    },
  ],
} as const satisfies FolderManifest;
