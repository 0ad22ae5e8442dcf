/** The worker's side of this feature's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { federated: async () => (await import("./federated-view.ts")).createFederatedView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
