/** The worker's side of this feature's page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    python: async () => (await import("./python-view.ts")).createPythonView,
    policy: async () => (await import("./python-view.ts")).createPolicyView,
  },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
