/** The Roadmap page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

const load = () => import("./roadmap-page.tsx");

export const PAGES: FolderPages = {
  pages: { roadmap: load, registry: load, tests: load, bottlenecks: load },
};
