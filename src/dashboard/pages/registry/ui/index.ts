/** The Registry page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    ownership: () => import("./registry-page.tsx"),
  },
};
