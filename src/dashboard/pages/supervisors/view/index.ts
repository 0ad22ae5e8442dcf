/** The worker's side of the Supervisors page, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  views: {
    supervision: async () => (await import("./supervision-view.ts")).createSupervisionView,
    processes: async () => (await import("./processes/processes-view.ts")).createProcessesView,
  },
};
