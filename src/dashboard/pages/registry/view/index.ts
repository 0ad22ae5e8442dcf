/** The worker's side of the Registry page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    ownership: async () => (await import("./registry-view.ts")).createRegistryView,
  },
};
