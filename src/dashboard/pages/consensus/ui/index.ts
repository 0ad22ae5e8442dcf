/** The Consensus page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    "decision-log": () => import("./consensus-page.tsx"),
  },
};
