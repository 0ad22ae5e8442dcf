/** What the catalog lists of this feature before its code is loaded. Its page is in `scenarios/roadmap/page/`. */

import type { FeatureManifest } from "#analysis/catalog.ts";

export const manifest = { id: "roadmap", title: "Roadmap", scenarios: [] } as const satisfies FeatureManifest;
