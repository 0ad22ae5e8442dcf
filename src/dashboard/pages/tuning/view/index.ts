/** The worker's side of the Tuning page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { tuning: async () => (await import("./tuning-view.ts")).createTuningView },
};
