/** The worker's side of this feature's page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: { queues: async () => (await import("./queues-view.ts")).createQueuesView },
};
