/** This feature's page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = { pages: { devices: () => import("./devices-page.tsx") } };
