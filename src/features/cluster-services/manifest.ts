/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "cluster-services",
  title: "Cluster services",
  scenarios: [
    {
      id: "cluster-services",
      title: "Cluster services",
      group: "Network and nodes under fire",
      summary:
        "Who is alive, who leads, what runs where? At 4 s n3 stops for a moment; at 8 s n4 and n5 are cut off with the jobs they run.",
      position: 300,
      defaultSpeed: 0.5,
      opensWith: "cluster",
      pages: ["consensus"],
    },
    {
      id: "bully-election",
      title: "Bully election",
      group: "Agreement",
      summary:
        "The highest node that lives leads. At 3 s n5 crashes, at 8 s it is back and takes over again; at 13 s a cut makes two leaders.",
      position: 310,
      defaultSpeed: 0.5,
      opensWith: "cluster",
      pages: ["consensus"],
    },
    {
      id: "shared-press",
      title: "One press for five",
      group: "Agreement",
      summary:
        "Five printers start each sheet together and take turns at one press. At 3 s n3 stops for five seconds, with the lock or without it.",
      position: 350,
      defaultSpeed: 0.5,
      opensWith: "cluster",
      pages: ["consensus"],
    },
  ],
  pages: [
    {
      id: "cluster",
      title: "Cluster",
      hint: "Who is alive, who leads, and what runs where",
      key: "w",
      icon: "M10 8.2a1.8 1.8 0 1 0 0 3.6 1.8 1.8 0 0 0 0-3.6zM4.5 3.5v3M15.5 3.5v3M4.5 13.5v3M15.5 13.5v3M5 6.5l3.5 2.4M15 6.5l-3.5 2.4M5 13.5l3.5-2.4M15 13.5l-3.5-2.4",
      group: "Consensus",
      position: 120,
    },
  ],
} as const satisfies FeatureManifest;
