/** What this feature adds to the variables and rollout views, loaded on demand. */

import type { FeatureViews } from "../../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: {
    tuning: async () => (await import("./study-extension.ts")).createStudyExtension,
    rollout: async () => (await import("./rollout-extension.ts")).createRolloutExtension,
  },
};
