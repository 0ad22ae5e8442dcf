/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { pipelines: async () => (await import("./pipelines-view.ts")).createPipelinesView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
