/** The worker's side of this feature's page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: { devices: async () => (await import("./devices-view.ts")).createDevicesView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
