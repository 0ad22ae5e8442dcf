/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { pools: async () => (await import("./pools-view.ts")).createPoolsView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
