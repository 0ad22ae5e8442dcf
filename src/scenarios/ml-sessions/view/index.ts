/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { "ml-sessions": async () => (await import("./sessions-view.ts")).createSessionsView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
