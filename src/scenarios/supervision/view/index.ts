/** The worker's side of this feature's page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: { restarts: async () => (await import("./restarts-view.ts")).createRestartsView },
};
