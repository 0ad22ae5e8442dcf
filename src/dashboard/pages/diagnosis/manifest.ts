/** The entry of the Diagnosis page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "diagnosis",
    title: "Diagnosis",
    needs: ["project"],
    hint: "An Elixir project’s unsupervised processes, bottlenecks and leaks",
    page: "Overview",
  },
];
