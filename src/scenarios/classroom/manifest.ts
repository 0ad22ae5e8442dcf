/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "classroom",
  title: "Classroom",
  platformFeature: {
    id: "classroom",
    title: "Classroom",
    summary: "Lets students cast the agents' votes, and has the agents classify their drawings.",
  },
  scenarios: [],
} as const satisfies FolderManifest;
