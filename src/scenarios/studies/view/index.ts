/** What this folder adds to the variables view, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  extensions: {
    tuning: async () => (await import("./study-extension.ts")).createStudyExtension,
  },
};
