/** The Diagnosis page, loaded on demand. */

import type { FeaturePages } from "../../../web/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    diagnosis: () => import("./diagnosis-page.tsx"),
  },
};
