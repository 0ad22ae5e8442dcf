/** The worker's side of this feature's card on the Events page and its Telemetry rows, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  extensions: { events: async () => (await import("./causal-order.ts")).createEventsExtension },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
