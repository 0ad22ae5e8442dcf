/** The worker's side of the Diagnosis page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    diagnosis: async () => (await import("./diagnosis-view.ts")).createDiagnosisView,
  },
};
