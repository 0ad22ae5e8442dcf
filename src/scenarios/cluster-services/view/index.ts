/** The worker's side of this feature's page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    failover: async () => (await import("./failover-view.ts")).createFailoverView,
    cluster: async () => (await import("./cluster-view.ts")).createClusterView,
    fencing: async () => (await import("./fencing-view.ts")).createFencingView,
  },
};
