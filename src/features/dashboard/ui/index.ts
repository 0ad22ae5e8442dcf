/** The platform's pages, loaded on demand. */

import type { FeaturePages } from "../../../web/page.ts";

export const PAGES: FeaturePages = {
  pages: {
    overview: () => import("./overview-page.tsx"),
    agents: () => import("./agents-page.tsx"),
    team: () => import("./own-team/team-page.tsx"),
    data: () => import("./data-page.tsx"),
  },
  demo: () => import("./demo/demo.tsx"),
  extensions: {},
};
