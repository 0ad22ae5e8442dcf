/** The worker's side of this folder's page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";

export const VIEWS: FolderViews = {
  views: {
    raft: async () => (await import("./raft-view.ts")).createRaftView,
    "raft-messages": async () => (await import("./protocol-view.ts")).createProtocolView,
    "client-history": async () => (await import("./client-history-view.ts")).createClientHistoryView,
  },
};
