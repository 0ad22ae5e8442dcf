/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { security: async () => (await import("./security-view.ts")).createSecurityView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
