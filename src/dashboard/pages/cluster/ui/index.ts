/** The Cluster page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    stage: () => import("./topology/topology-page.tsx"),
    distribution: () => import("./nodes-and-names/nodes-page.tsx"),
  },
};
