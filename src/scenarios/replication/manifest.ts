/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "replication",
  title: "Replication protocols under partition",
  scenarios: [
    {
      id: "last-seats",
      title: "CAP theorem: consistent or available",
      subtitle: "The last seats",
      chapter: "replication",
      summary:
        "Five box offices sell the same seats under five replication protocols. A partition shows which stay available and which oversell.",
      question: "When the network splits, should box offices refuse buyers, or risk overselling?",
      keywords: [
        "CRDT",
        "two-phase commit",
        "2PC",
        "LWW",
        "CAP theorem",
        "Paxos",
        "last-writer-wins",
        "eventual consistency",
        "availability",
      ],
      position: 290,
      defaultSpeed: 1,
      provides: ["raft"],
      opensWith: "seats",
      preset: { seats: 16, peoplePerSecond: 2, patienceMs: 1_000, scripted: false },
    },
  ],
  pages: [
    { id: "seats", title: "CAP", hint: "Refused buyers and oversold seats", page: "Box offices" },
    {
      id: "two-phase-commit",
      title: "Two-phase commit",
      hint: "The messages and locks of one sale",
      page: "Box offices",
      position: 3,
    },
    {
      id: "counters",
      title: "CRDT counters",
      hint: "Each replica's count against the tickets sold",
      page: "Box offices",
      position: 4,
    },
  ],
} as const satisfies FolderManifest;
