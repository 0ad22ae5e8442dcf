/** The platform's pages, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = {
  pages: {
    overview: () => import("./overview-page.tsx"),
  },
};
