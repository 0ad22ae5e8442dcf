/** This feature's rows of the Telemetry page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
