/** This folder's rows of the Telemetry page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
