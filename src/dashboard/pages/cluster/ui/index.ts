/** The Cluster page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    stage: () => import("./topology/topology-page.tsx"),
    distribution: () => import("./nodes-and-names/nodes-page.tsx"),
  },
};
