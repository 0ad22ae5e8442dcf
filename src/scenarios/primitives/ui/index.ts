/** This feature's card on the Events page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  extensions: { events: () => import("./events-extension.tsx") },
};
