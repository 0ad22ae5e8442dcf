/** This folder's pages, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: {
    raft: () => import("./raft-page.tsx"),
    "raft-messages": () => import("./protocol-page.tsx"),
    "client-history": () => import("./client-history-page.tsx"),
  },
};
