/** This feature's page, loaded on demand. */

import type { FeaturePages } from "../../../../web/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    consensus: () => import("./consensus-page.tsx"),
    "client-history": () => import("./client-history-page.tsx"),
  },
};
