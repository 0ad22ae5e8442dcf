/** The Diagnosis page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    diagnosis: () => import("./diagnosis-page.tsx"),
  },
};
