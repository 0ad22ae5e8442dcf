/** The pages of this folder, and what it adds to the consensus page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: {
    seats: () => import("./seats-page.tsx"),
    "two-phase-commit": () => import("./commit-page.tsx"),
    counters: () => import("./counters-page.tsx"),
  },
  extensions: { "decision-log": () => import("./sales-extension.tsx") },
};
