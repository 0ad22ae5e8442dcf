/** This feature's page, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = {
  pages: {
    consensus: () => import("./consensus-lens.tsx"),
    "client-history": () => import("./client-history-page.tsx"),
  },
};
