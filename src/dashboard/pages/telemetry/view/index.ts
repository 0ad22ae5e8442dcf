/** The worker's side of the Telemetry page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    telemetry: async () => (await import("#worker/views/telemetry-view.ts")).createTelemetryView,
    services: async () => (await import("./services-view.ts")).createServicesView,
    alerts: async () => (await import("./alerts-view.ts")).createAlertsView,
  },
  extensions: {
    telemetry: async () => (await import("./board.ts")).createTelemetryExtension,
  },
};
