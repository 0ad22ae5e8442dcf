/** The roadmap's pages, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = {
  pages: {
    roadmap: () => import("./roadmap-page.tsx"),
    tests: () => import("./tests-page.tsx"),
  },
};
