/** The worker's side of the roadmap's pages, loaded on demand. */

import type { FeatureViews } from "../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    roadmap: async () => (await import("./roadmap-view.ts")).createRoadmapView,
    registry: async () => (await import("./registry-view.ts")).createRegistryView,
    bottlenecks: async () => (await import("./calls-view.ts")).createCallsView,
    tests: async () => (await import("./tests-view.ts")).createTestsView,
  },
};
