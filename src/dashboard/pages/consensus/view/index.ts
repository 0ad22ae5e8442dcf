/** The worker's side of the Consensus page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    "decision-log": async () => (await import("./consensus-view.ts")).createConsensusView,
  },
};
