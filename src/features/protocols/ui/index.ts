/** The Coordination page, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = { pages: { coordination: () => import("./coordination-page.tsx") } };
