/** What this folder adds to the Tuning view, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  extensions: { tuning: async () => (await import("./search-extension.ts")).createSearchExtension },
};
