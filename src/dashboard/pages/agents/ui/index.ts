/** The Agents page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    agents: () => import("./agents-page.tsx"),
    team: () => import("./own-team/team-page.tsx"),
    data: () => import("./data-page.tsx"),
  },
};
