/** The demo, loaded on demand. */

import type { FeaturePages } from "../../../page.ts";

export const PAGES: FeaturePages = {
  demo: () => import("./demo.tsx"),
};
