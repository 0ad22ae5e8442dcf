/** The demo, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  demo: () => import("./demo.tsx"),
};
