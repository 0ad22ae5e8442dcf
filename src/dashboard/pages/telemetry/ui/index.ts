/** The Telemetry page, loaded on demand. */

import type { FolderPages } from "../../../page.ts";

export const PAGES: FolderPages = {
  pages: {
    telemetry: () => import("./telemetry-page.tsx"),
    services: async () => ({ PageComponent: (await import("./telemetry-tabs.ts")).ServicesPage }),
    alerts: async () => ({ PageComponent: (await import("./telemetry-tabs.ts")).AlertsPage }),
  },
  extensions: {
    telemetry: () => import("./telemetry-tabs.ts"),
  },
};
