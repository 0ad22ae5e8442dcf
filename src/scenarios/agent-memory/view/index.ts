/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { "agent-memory": async () => (await import("./memory-view.ts")).createMemoryView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
