/** What this feature adds to the Tuning page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = { extensions: { tuning: () => import("./search-extension.tsx") } };
