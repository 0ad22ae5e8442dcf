/** What this feature adds to the variables page, loaded on demand. */

import type { FeaturePages } from "../../../../web/page.ts";

export const PAGES: FeaturePages = { extensions: { variables: () => import("./study-extension.tsx") } };
