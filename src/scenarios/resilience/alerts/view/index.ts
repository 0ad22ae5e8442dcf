/** What this feature adds to the telemetry view, loaded on demand. */

import type { FeatureViews } from "../../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: { telemetry: async () => (await import("./incident-extension.ts")).createIncidentExtension },
};
