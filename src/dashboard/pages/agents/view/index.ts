/** The worker's side of the Agents page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    agents: async () => (await import("./agents-view.ts")).createAgentsView,
    team: async () => (await import("./own-team/team-view.ts")).createTeamView,
    data: async () => (await import("./data-view.ts")).createDataView,
  },
  extensions: {
    inspector: async () => (await import("./inspect-agent.ts")).createInspectorExtension,
  },
};
