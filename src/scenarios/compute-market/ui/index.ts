/** This feature's pages, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: {
    "compute-market": () => import("./compute-market-page.tsx"),
    marketplace: () => import("./marketplace-page.tsx"),
    incentives: () => import("./incentives-page.tsx"),
  },
};
