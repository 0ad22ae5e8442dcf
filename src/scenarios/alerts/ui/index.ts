/** This folder's page, and what it adds to the telemetry page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = {
  pages: { alarms: () => import("./alarms-page.tsx") },
  extensions: { telemetry: () => import("./incident-extension.tsx") },
};
