/** This feature's pages, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    failover: () => import("./failover-page.tsx"),
    cluster: () => import("./cluster-page.tsx"),
    fencing: () => import("./fencing-page.tsx"),
  },
};
