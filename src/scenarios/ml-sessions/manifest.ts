/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "ml-sessions",
  title: "ML sessions",
  platformFeature: {
    id: "ml-sessions",
    title: "ML sessions",
    summary: "Agents work together in ensembles, searches and workflows.",
  },
  scenarios: [
    {
      id: "ml-sessions",
      title: "Ensembles and workflows",
      variantOf: "federated",
      summary:
        "Pick one agent's model in a tournament, or let all answer together as an ensemble. Which reads more digits correctly?",
      question: "Each agent trains its own model. Is it better to pick one, or to ask them all?",
      keywords: ["ML session", "tournament", "fusion", "search", "reasoning", "tool workflow"],
      position: 17,
      defaultSpeed: 1,
      opensWith: "ml-sessions",
      provides: ["platform"],
      preset: { demoSessions: 0, warmUpMs: 4_000, trialEveryTasks: 0 },
    },
  ],
  pages: [
    {
      id: "ml-sessions",
      title: "ML sessions",
      hint: "Start a session, and see its steps, its answer and the check",
      icon: "M3 5h4l4 5h6M3 10h8M3 15h4l4-5",
    },
  ],
} as const satisfies FolderManifest;
