/** The Decisions page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    coordination: () => import("./proposals/proposals-page.tsx"),
  },
};
