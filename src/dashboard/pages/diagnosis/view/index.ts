/** The worker's side of the Diagnosis page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    diagnosis: async () => (await import("./diagnosis-view.ts")).createDiagnosisView,
  },
};
