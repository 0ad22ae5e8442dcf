/** The pages that a tool or a lab opens, and that have no folder in `pages/`. This file is in the first download. */

import type { PageLoaders } from "#dashboard/page.ts";

export const TOOL_PAGES: PageLoaders = {
  sweep: () => import("#dashboard/tools/measure/sweep/sweep-page.tsx"),
  advice: () => import("#dashboard/tools/measure/advice/advice-page.tsx"),
  lab: () => import("#course/labs/ui/history/lab-page.tsx"),
};
