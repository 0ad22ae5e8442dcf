/** This feature's page, and what it adds to the telemetry page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = {
  pages: { alarms: () => import("./alarms-page.tsx") },
  extensions: { telemetry: () => import("./incident-extension.tsx") },
};
