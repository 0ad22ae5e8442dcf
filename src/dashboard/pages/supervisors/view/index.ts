/** The worker's side of the Supervisors page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    supervision: async () => (await import("./supervision-view.ts")).createSupervisionView,
    processes: async () => (await import("./processes/processes-view.ts")).createProcessesView,
  },
};
