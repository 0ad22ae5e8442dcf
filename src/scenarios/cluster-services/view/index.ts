/** The worker's side of this folder's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    failover: async () => (await import("./failover-view.ts")).createFailoverView,
    cluster: async () => (await import("./cluster-view.ts")).createClusterView,
    fencing: async () => (await import("./fencing-view.ts")).createFencingView,
  },
};
