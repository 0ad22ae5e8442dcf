/** What this feature adds to the Agents view, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  extensions: { agents: async () => (await import("./agents-extension.ts")).createAgentsExtension },
};
