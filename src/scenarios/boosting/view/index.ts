/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { boosting: async () => (await import("./boosting-view.ts")).createBoostingView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
