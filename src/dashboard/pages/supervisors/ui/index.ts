/** The Supervisors page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    supervision: () => import("./supervision-page.tsx"),
    processes: () => import("./processes/processes-page.tsx"),
  },
};
