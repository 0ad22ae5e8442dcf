/** What this folder adds to the Tuning page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = { extensions: { tuning: () => import("./study-extension.tsx") } };
