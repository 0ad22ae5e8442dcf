/** This folder's page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = { pages: { "rate-limits": () => import("./rate-limits-page.tsx") } };
