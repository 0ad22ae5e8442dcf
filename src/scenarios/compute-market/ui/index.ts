/** This feature's pages, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    "compute-market": () => import("./compute-market-page.tsx"),
    marketplace: () => import("./marketplace-page.tsx"),
    incentives: () => import("./incentives-page.tsx"),
  },
};
