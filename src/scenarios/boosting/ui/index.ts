/** This feature's page and its part of the data dialog, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: { boosting: () => import("./boosting-page.tsx") },
  extensions: { data: () => import("./data/data-extension.tsx") },
  extendsEveryRun: true,
};
