/** The worker's side of the Events page, loaded on demand. */

import type { FeatureViews } from "../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    events: async () => (await import("./events-view.ts")).createEventsView,
    spacetime: async () => (await import("./space-time/spacetime-view.ts")).createSpacetimeView,
  },
  extensions: {
    events: async () => (await import("./events-extension.ts")).createEventsExtension,
  },
};
