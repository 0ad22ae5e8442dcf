/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "agent-memory",
  npm: ["valibot"],
  title: "Agent memory",
  platformFeature: {
    id: "agent-memory",
    title: "Agent memory",
    summary: "Agents retrieve similar past trials before they propose or vote.",
  },
  scenarios: [
    {
      id: "agent-memory",
      title: "Vector memory for agents",
      chapter: "tuning",
      summary:
        "Agents store past trials as vectors and retrieve the nearest before they propose or vote. How many trials does that save?",
      question: "How many trials do agents save by remembering which changes have failed before?",
      keywords: ["vector database", "nearest neighbours", "retrieval", "RAG"],
      position: 24,
      defaultSpeed: 4,
      opensWith: "agent-memory",
      provides: ["platform"],
      // A large team with good initial values, so that many agents soon try the same changes in vain.
      preset: {
        nodes: 1,
        agentsPerNode: 10,
        trialEveryTasks: 1,
        learningRate: 0.1,
        batchSize: 16,
      },
    },
  ],
  pages: [
    {
      id: "agent-memory",
      title: "Memory",
      hint: "What agents retrieved, the trials it saved and the votes it changed",
      icon: "M4 5c0-2.7 12-2.7 12 0s-12 2.7-12 0v10c0 2.7 12 2.7 12 0V5M4 10c0 2.7 12 2.7 12 0",
    },
  ],
} as const satisfies FolderManifest;
