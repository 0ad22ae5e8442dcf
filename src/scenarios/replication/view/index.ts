/** The views of this folder, and what it adds to the consensus view, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    seats: async () => (await import("./replica-views.ts")).createSeatsView,
    "two-phase-commit": async () => (await import("./replica-views.ts")).createCommitView,
    counters: async () => (await import("./replica-views.ts")).createCountersView,
  },
  extensions: { "decision-log": async () => (await import("./sales-extension.ts")).createSalesExtension },
};
