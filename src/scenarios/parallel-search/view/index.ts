/** What this feature adds to the Tuning view, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: { tuning: async () => (await import("./search-extension.ts")).createSearchExtension },
};
