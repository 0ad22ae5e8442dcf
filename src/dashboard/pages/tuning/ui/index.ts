/** The Tuning page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = { pages: { tuning: () => import("./tuning-page.tsx") } };
