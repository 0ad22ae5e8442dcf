/** The entry of the Registry page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "ownership",
    title: "Registry",
    hint: "Which process has held each name, and what a lookup returns",
    keywords: ["names", "whereis", "global", "via", "ProcessRegistry"],
    page: "Registry",
    linkedParams: ["name"],
  },
];
