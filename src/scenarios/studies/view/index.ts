/** What this feature adds to the variables view, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: {
    tuning: async () => (await import("./study-extension.ts")).createStudyExtension,
  },
};
