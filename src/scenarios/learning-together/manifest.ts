/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "learning-together",
  title: "Learning together",
  platformFeature: {
    id: "learning-together",
    title: "Learning together",
    summary: "Each agent trains on only three digits, and learns alone until you start sharing.",
    exclusive: ["which rows each agent trains on", "whether agents share their models"],
  },
  scenarios: [
    {
      id: "learning-together",
      title: "Learning together",
      chapter: "agents",
      summary:
        "Each of ten agents trains on only three digits. Let them share their models, and each learns to read all ten.",
      keywords: ["model averaging", "cooperation", "specialists", "non-IID", "decentralised"],
      position: 5.5,
      mainParameters: ["nodes", "agentsPerNode"],
      defaultSpeed: 1,
      opensWith: "agents",
      provides: ["platform"],
    },
  ],
} as const satisfies FolderManifest;
