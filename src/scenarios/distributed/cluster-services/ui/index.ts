/** This feature's page, loaded on demand. */

import type { FeaturePages } from "../../../../web/page.ts";

export const PAGES: FeaturePages = {
  pages: { cluster: () => import("./cluster-page.tsx"), fencing: () => import("./fencing-page.tsx") },
};
