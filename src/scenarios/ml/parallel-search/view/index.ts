/** What this feature adds to the variables view, loaded on demand. */

import type { FeatureViews } from "../../../../host/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: { variables: async () => (await import("./search-extension.ts")).createSearchExtension },
};
