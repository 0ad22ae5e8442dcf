/** This folder's pages, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: {
    failover: () => import("./failover-page.tsx"),
    cluster: () => import("./cluster-page.tsx"),
    fencing: () => import("./fencing-page.tsx"),
  },
};
