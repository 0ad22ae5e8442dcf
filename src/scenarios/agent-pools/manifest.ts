/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "agent-pools",
  title: "Agent pools",
  platformFeature: {
    id: "agent-pools",
    title: "Agent pools",
    summary: "Auto-scaled pools of agents work off a stream of jobs.",
  },
  scenarios: [
    {
      id: "agent-pools",
      title: "Load balancing and auto-scaling",
      chapter: "overload",
      summary:
        "Training and evaluation jobs arrive in waves. Pools of agents grow and shrink, and the agents choose how to balance the load.",
      question: "When many more jobs arrive, do the pools add agents fast enough?",
      keywords: ["agent pool", "quota", "restart policy", "capability", "orchestration"],
      position: 16,
      mainParameters: ["strategy", "poolSize", "jobsPerSecond"],
      defaultSpeed: 1,
      opensWith: "pools",
      provides: ["platform"],
      preset: { jobsPerSecond: 8, swingPercent: 0, firstPoolSize: 1 },
    },
  ],
  pages: [
    {
      id: "pools",
      title: "Pools",
      hint: "Jobs, pool sizes, load-balancing strategies, quotas and restart policies",
      icon: "M3 10h4M7 10l4-5h6M7 10h10M7 10l4 5h6",
    },
  ],
} as const satisfies FolderManifest;
