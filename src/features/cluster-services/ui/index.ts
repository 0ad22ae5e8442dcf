/** This feature's page, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = {
  pages: { cluster: () => import("./cluster-lens.tsx"), fencing: () => import("./fencing-page.tsx") },
};
