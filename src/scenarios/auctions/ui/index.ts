/** This feature's page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = { pages: { market: () => import("./market-page.tsx") } };
