/** The worker's side of the platform's pages, loaded on demand. */

import type { FeatureViews } from "../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    overview: async () => (await import("./overview-view.ts")).createOverviewView,
    agents: async () => (await import("./further-views.ts")).createAgentsView,
    team: async () => (await import("./own-team/team-view.ts")).createTeamView,
    data: async () => (await import("./further-views.ts")).createDataView,
  },
  extensions: {
    cluster: async () => (await import("./further-views.ts")).createClusterExtension,
    inspector: async () => (await import("./further-views.ts")).createInspectorExtension,
  },
};
