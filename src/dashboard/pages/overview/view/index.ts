/** The worker's side of the Overview page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    overview: async () => (await import("./overview-view.ts")).createOverviewView,
  },
};
