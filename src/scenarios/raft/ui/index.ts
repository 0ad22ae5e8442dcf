/** This feature's pages, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    raft: () => import("./raft-page.tsx"),
    "raft-messages": () => import("./protocol-page.tsx"),
    "client-history": () => import("./client-history-page.tsx"),
  },
};
