/** The entry of the Overview page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "overview",
    title: "Overview",
    needs: ["overview"],
    hint: "Agent coordination, variable optimisation and telemetry on one screen",
    keywords: ["batch_size", "dashboard", "propose", "momentum", "home"],
    page: "Overview",
    position: 1,
  },
];
