/** The Decisions page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "coordination",
    title: "Proposals",
    needs: ["platform"],
    hint: "Each proposal with its vote and its messages, and all protocols compared",
    keywords: ["coordination", "coordinator", "protocol", "vote", "quorum", "Byzantine"],
    page: "Decisions",
    position: 1,
  },
];
