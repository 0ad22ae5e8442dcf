/** This folder's page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: { python: () => import("./python-page.tsx"), policy: () => import("./policy-page.tsx") },
};
