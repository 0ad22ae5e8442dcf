/** This feature's page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = { pages: { pbft: () => import("./pbft-page.tsx") } };
