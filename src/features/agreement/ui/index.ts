/** What this feature adds to the consensus page, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = { extensions: { consensus: () => import("./sales-extension.tsx") } };
