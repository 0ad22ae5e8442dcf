/** The Events page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    events: () => import("./events-page.tsx"),
    sequence: () => import("./sequence-page.tsx"),
  },
  extensions: {
    events: () => import("./events-extension.tsx"),
  },
};
