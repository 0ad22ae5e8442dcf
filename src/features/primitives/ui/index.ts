/** This feature's page and its card on the Events page, loaded on demand. */

import type { FeaturePages } from "../../../web/page.ts";

export const PAGES: FeaturePages = {
  pages: { primitives: () => import("./primitives-page.tsx") },
  extensions: { events: () => import("./events-extension.tsx") },
};
