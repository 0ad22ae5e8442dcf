/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { regions: async () => (await import("./regions-view.ts")).createRegionsView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
