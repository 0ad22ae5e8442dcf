/** The Consensus page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    "decision-log": () => import("./consensus-page.tsx"),
  },
};
