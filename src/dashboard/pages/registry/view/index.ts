/** The worker's side of the Registry page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    ownership: async () => (await import("./registry-view.ts")).createRegistryView,
  },
};
