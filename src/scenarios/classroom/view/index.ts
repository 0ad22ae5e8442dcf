/** The worker's side of a live class's activities, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: { classroom: async () => (await import("./classroom-view.ts")).createClassroomView },
  telemetry: async () => (await import("./telemetry.ts")).declareTelemetry,
};
