/** The Diagnosis page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    diagnosis: () => import("./diagnosis-page.tsx"),
  },
};
