/** The worker's side of the Consensus page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    "decision-log": async () => (await import("./consensus-view.ts")).createConsensusView,
  },
};
