/** This feature's page and its card on the overview, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: { serving: () => import("./serving-page.tsx") },
  extensions: { overview: () => import("./overview-extension.tsx") },
};
