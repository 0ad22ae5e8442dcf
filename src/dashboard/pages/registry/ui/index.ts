/** The Registry page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    ownership: () => import("./registry-page.tsx"),
  },
};
