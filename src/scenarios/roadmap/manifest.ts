/** What the catalog lists of this folder before its code is loaded. Its page is in `scenarios/roadmap/page/`. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = { id: "roadmap", title: "Roadmap", scenarios: [] } as const satisfies FolderManifest;
