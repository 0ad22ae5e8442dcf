/** The worker's side of the Decisions page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    coordination: async () => (await import("./proposals/proposals-view.ts")).createProposalsView,
  },
};
