/** The Overview page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    overview: () => import("./overview-page.tsx"),
  },
};
