/** This folder's page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = { pages: { messages: () => import("./messages-page.tsx") } };
