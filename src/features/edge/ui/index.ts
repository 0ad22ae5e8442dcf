/** This feature's page, loaded on demand. */

import type { FeaturePages } from "../../../web/lens.ts";

export const PAGES: FeaturePages = { pages: { devices: () => import("./devices-page.tsx") } };
