/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "logical-clocks",
  title: "Logical clocks",
  scenarios: [
    {
      id: "letters",
      title: "Logical clocks and clock skew",
      chapter: "time",
      summary:
        "Three nodes exchange messages stamped with their local time. Skew a clock and compare timestamp order with causal order.",
      question: "If the nodes' clocks are wrong, can we still tell which event came first?",
      keywords: ["Lamport clock", "vector clock", "happens-before", "causality", "concurrent events"],
      position: 370,
      defaultSpeed: 0.05,
      opensWith: "clocks",
    },
  ],
  pages: [{ id: "clocks", title: "Clocks", hint: "Wall clocks and vector clocks" }],
} as const satisfies FolderManifest;
