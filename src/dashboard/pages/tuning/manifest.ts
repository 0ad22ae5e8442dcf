/** The Tuning page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "tuning",
    title: "Tuning",
    needs: ["variables"],
    hint: "A variable over time: what the agents tried and chose, and whether a fixed value does as well",
    keywords: [
      "trials",
      "variables",
      "optimisation",
      "propose",
      "force",
      "freeze",
      "rollback",
      "fixed value",
    ],
    key: "4",
    linkedParams: ["variable", "fixed", "decision"],
  },
];
