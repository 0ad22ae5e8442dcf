/** The Overview page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    overview: () => import("./overview-page.tsx"),
  },
};
