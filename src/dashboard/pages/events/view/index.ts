/** The worker's side of the Events page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    events: async () => (await import("./events-view.ts")).createEventsView,
    sequence: async () => (await import("./sequence-view.ts")).createSequenceView,
  },
  extensions: {
    events: async () => (await import("./events-extension.ts")).createEventsExtension,
  },
};
