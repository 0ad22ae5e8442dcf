/** The worker's side of this feature's pages, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    "compute-market": async () => (await import("./economy-views.ts")).createComputeMarketView,
    marketplace: async () => (await import("./economy-views.ts")).createMarketplaceView,
    incentives: async () => (await import("./economy-views.ts")).createIncentivesView,
  },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
