/** The worker's side of the Events page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    events: async () => (await import("./events-view.ts")).createEventsView,
    sequence: async () => (await import("./sequence-view.ts")).createSequenceView,
  },
  extensions: {
    events: async () => (await import("./events-extension.ts")).createEventsExtension,
  },
};
