/** The Events page, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  pages: {
    events: () => import("./events-page.tsx"),
    sequence: () => import("./sequence-page.tsx"),
  },
  extensions: {
    events: () => import("./events-extension.tsx"),
  },
};
