/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "multi-region",
  title: "Multi-region deployment",
  platformFeature: {
    id: "multi-region",
    title: "Multi-region",
    summary: "Places the nodes in zones and regions, with outages, costs and on-demand agents.",
  },
  scenarios: [
    {
      id: "multi-region",
      title: "Multi-region deployment",
      chapter: "replication",
      summary: "Place the platform in zones and regions, and compare commit latency, availability and cost.",
      question: "Can a client still write when a whole region of the cloud goes down?",
      keywords: ["availability zone", "outage", "serverless", "cold start", "cloud provider"],
      position: 93,
      mainParameters: ["placement", "clientRegion", "onDemandAgents"],
      defaultSpeed: 1,
      opensWith: "regions",
      provides: ["platform"],
      preset: { placement: "virginia_a/ohio_a/oregon_a/virginia_b/ohio_b" },
    },
  ],
  pages: [
    {
      id: "regions",
      title: "Regions",
      hint: "Placements, outages, latency and price tables",
      icon: "M10 3a7 7 0 100 14 7 7 0 000-14zM3 10h14M10 3c-4 4-4 10 0 14 4-4 4-10 0-14",
    },
  ],
} as const satisfies FolderManifest;
