/** The worker's side of this folder's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { clocks: async () => (await import("./clocks-view.ts")).createClocksView },
};
