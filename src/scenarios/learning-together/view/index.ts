/** What this feature adds to the Agents view, loaded on demand. */

import type { FeatureViews } from "#worker/live-view.ts";

export const VIEWS: FeatureViews = {
  extensions: { agents: async () => (await import("./agents-extension.ts")).createAgentsExtension },
};
