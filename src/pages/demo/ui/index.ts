/** The demo, loaded on demand. */

import type { FeaturePages } from "../../../web/page.ts";

export const PAGES: FeaturePages = {
  demo: () => import("./demo.tsx"),
};
