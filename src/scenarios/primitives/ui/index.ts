/** This feature's card on the Events page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  extensions: { events: () => import("./events-extension.tsx") },
};
