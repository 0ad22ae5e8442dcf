/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "pbft",
  title: "Byzantine fault tolerance",
  scenarios: [
    {
      id: "pbft",
      title: "Byzantine fault tolerance (PBFT)",
      chapter: "agents",
      summary:
        "4 to 100 replicas agree on which trained model to promote while some of them lie. With one liar more than f, agreement breaks.",
      question: "Two of seven replicas lie, and the rest still agree. Can they survive a third liar?",
      keywords: ["PBFT", "Byzantine", "view change", "quorum", "3f + 1", "lying coordinator"],
      position: 12,
      defaultSpeed: 1,
      opensWith: "pbft",
      preset: { faulty: 2, behaviour: "colluding" },
    },
  ],
  pages: [
    {
      id: "pbft",
      title: "PBFT",
      hint: "What each replica claims, the quorums that form, and the messages of each request",
      icon: "M10 3l7 7-7 7-7-7zM3 10h14M10 3v14",
    },
  ],
} as const satisfies FolderManifest;
