/** This folder's view, and what it adds to the telemetry view, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { alarms: async () => (await import("./alarms-view.ts")).createAlarmsView },
  extensions: { telemetry: async () => (await import("./incident-extension.ts")).createIncidentExtension },
};
