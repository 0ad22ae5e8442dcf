/** The pages of this feature, and what it adds to the consensus page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    seats: () => import("./seats-page.tsx"),
    "two-phase-commit": () => import("./commit-page.tsx"),
    counters: () => import("./counters-page.tsx"),
  },
  extensions: { "decision-log": () => import("./sales-extension.tsx") },
};
