/** This folder's page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = { pages: { clocks: () => import("./clocks-page.tsx") } };
