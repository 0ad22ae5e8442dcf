/** This feature's page, loaded on demand. */

import type { FeaturePages } from "../../../web/page.ts";

export const PAGES: FeaturePages = { pages: { messages: () => import("./messages-page.tsx") } };
