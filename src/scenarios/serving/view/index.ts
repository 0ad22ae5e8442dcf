/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { serving: async () => (await import("./serving-view.ts")).createServingView },
  extensions: {
    agents: async () => (await import("./agents-extension.ts")).createAgentsExtension,
    overview: async () => (await import("./overview-extension.ts")).createOverviewExtension,
  },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
