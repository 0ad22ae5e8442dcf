/** The Supervisors page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    supervision: () => import("./supervision-page.tsx"),
    processes: () => import("./processes/processes-page.tsx"),
  },
};
