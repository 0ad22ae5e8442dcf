/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { pods: async () => (await import("./pods-view.ts")).createPodsView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
