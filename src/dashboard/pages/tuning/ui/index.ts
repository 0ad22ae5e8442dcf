/** The Tuning page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = { pages: { tuning: () => import("./tuning-page.tsx") } };
