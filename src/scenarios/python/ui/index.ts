/** This feature's page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: { python: () => import("./python-page.tsx"), policy: () => import("./policy-page.tsx") },
};
