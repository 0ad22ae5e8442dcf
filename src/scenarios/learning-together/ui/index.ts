/** What this feature adds to the Agents page, loaded on demand. */

import type { FeaturePages } from "#dashboard/page.ts";

export const PAGES: FeaturePages = { extensions: { agents: () => import("./agents-extension.tsx") } };
