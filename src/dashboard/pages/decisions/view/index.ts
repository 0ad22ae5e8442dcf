/** The worker's side of the Decisions page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    coordination: async () => (await import("./proposals/proposals-view.ts")).createProposalsView,
  },
};
