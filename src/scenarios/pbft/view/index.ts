/** The worker's side of this feature's page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: { pbft: async () => (await import("./pbft-view.ts")).createPbftView },
};
