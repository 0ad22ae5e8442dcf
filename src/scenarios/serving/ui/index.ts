/** This feature's page and its card on the overview, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: { serving: () => import("./serving-page.tsx") },
  extensions: { overview: () => import("./overview-extension.tsx") },
};
