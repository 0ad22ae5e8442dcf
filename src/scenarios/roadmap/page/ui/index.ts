/** The Roadmap page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

const load = () => import("./roadmap-page.tsx");

export const PAGES: FeaturePages = {
  pages: { roadmap: load, registry: load, tests: load, bottlenecks: load },
};
