/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "primitives",
  title: "Coordination primitives",
  platformFeature: {
    id: "primitives",
    title: "Coordination primitives",
    summary: "Agents train in synchronous rounds, on a budget.",
  },
  scenarios: [
    {
      id: "primitives",
      title: "Lock, barrier, vector clocks and counter",
      variantOf: "shared-press",
      listedOnlyIn: "variants-menu",
      summary:
        "Agents average their weights at a barrier, publish under a fenced lock and share a compute budget. Break each and see why it is there.",
      question: "Can an agent that stalls while it holds the lock overwrite a newer model?",
      keywords: ["fencing token", "escrow", "CRDT", "straggler", "causality", "coordination primitives"],
      position: 18,
      defaultSpeed: 1,
      opensWith: "overview",
      provides: ["platform"],
      preset: { tasksPerMinute: 90 },
    },
  ],
} as const satisfies FolderManifest;
