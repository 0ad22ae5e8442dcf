/** The worker's side of the Tuning page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: { tuning: async () => (await import("./tuning-view.ts")).createTuningView },
};
