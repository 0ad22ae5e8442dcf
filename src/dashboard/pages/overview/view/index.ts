/** The worker's side of the Overview page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    overview: async () => (await import("./overview-view.ts")).createOverviewView,
  },
};
