/** The Decisions page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    coordination: () => import("./proposals/proposals-page.tsx"),
  },
};
