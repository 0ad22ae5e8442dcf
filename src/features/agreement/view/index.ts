/** What this feature adds to the consensus view, loaded on demand. */

import type { FeatureViews } from "../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: { consensus: async () => (await import("./sales-extension.ts")).createSalesExtension },
};
