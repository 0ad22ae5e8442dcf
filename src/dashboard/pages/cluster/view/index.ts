/** The worker's side of the Cluster page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    stage: async () => (await import("./topology-view.ts")).createTopologyView,
    // With "elixir" in its path, a sandbox gets this view with Elixir instead of with its first script.
    distribution: async () => (await import("./elixir-distribution-view.ts")).createDistributionView,
  },
  extensions: {
    cluster: async () => (await import("./cluster-extension.ts")).createClusterExtension,
  },
};
