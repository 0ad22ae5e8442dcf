/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "scale",
  title: "Large systems",
  scenarios: [
    {
      id: "million",
      title: "A million processes",
      chapter: "processes",
      summary:
        "One node spawns a million processes. Kill a whole subtree, or find a single process in the process table.",
      question: "A million processes live in districts. Does a crash in one disturb the others?",
      keywords: ["scale", "BEAM", "lightweight processes"],
      position: 390,
      defaultSpeed: 1,
      opensWith: "districts",
    },
  ],
  pages: [
    { id: "districts", title: "Districts", hint: "The groups of linked processes under one supervisor" },
  ],
  unlistedScenarios: ["thousand-nodes"],
} as const satisfies FolderManifest;
