/** The worker's side of this folder's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    python: async () => (await import("./python-view.ts")).createPythonView,
    policy: async () => (await import("./python-view.ts")).createPolicyView,
  },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
