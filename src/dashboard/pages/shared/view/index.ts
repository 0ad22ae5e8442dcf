/** What every page gets in a run of the platform, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  extensions: {
    run: async () => (await import("./run-extension.ts")).createRunExtension,
  },
  telemetry: async () => (await import("./service-telemetry.ts")).declareTelemetry,
};
