/** What this feature adds to the telemetry page, loaded on demand. */

import type { FeaturePages } from "../../../../web/page.ts";

export const PAGES: FeaturePages = { extensions: { telemetry: () => import("./incident-extension.tsx") } };
