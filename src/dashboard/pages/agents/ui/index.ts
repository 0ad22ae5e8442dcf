/** The Agents page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    agents: () => import("./agents-page.tsx"),
    team: () => import("./own-team/team-page.tsx"),
    data: () => import("./data-page.tsx"),
  },
};
