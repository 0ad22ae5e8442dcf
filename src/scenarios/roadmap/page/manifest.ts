/** The entries of the Roadmap page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

/** These ids open one step of the page with its test bench unfolded, so they have no tab. */
const BENCH = {
  needs: ["learning-team"],
  page: "Roadmap",
  position: 2,
  isDialog: true,
  linkedParams: ["step"],
} as const;

export const TABS: readonly PageEntry[] = [
  {
    id: "roadmap",
    title: "Roadmap",
    needs: ["learning-team"],
    hint: "Three technical debts, before and after their fixes",
    keywords: [
      ...[
        "technical debt",
        "architectural debt",
        "design flaws",
        "success metrics",
        "success criteria",
        "technical metrics",
      ],
      ...["architectural inconsistencies", "process leaks", "supervision overhead"],
      ...["scorecard", "phase", "stage", "feature flags", "rollback", "tour"],
    ],
    page: "Roadmap",
    linkedParams: ["step"],
  },
  {
    ...BENCH,
    id: "registry",
    title: "Ignored backend",
    hint: "The registry's debt, with drills and a switch under load",
    keywords: ["backend abstraction", "ProcessRegistry", "lookup", "test bench"],
  },
  {
    ...BENCH,
    id: "tests",
    title: "Unsupervised processes",
    hint: "The supervision debt, with test suites on the running system",
    keywords: [
      "supervision gaps",
      "supervision coverage",
      "process spawning",
      "tests",
      "benchmark",
      "flaky",
      "leak",
      "regression",
    ],
  },
  {
    ...BENCH,
    id: "bottlenecks",
    title: "Blocking calls",
    hint: "The debt of synchronous calls, with the hot calls and the data service",
    keywords: ["GenServer bottlenecks", "GenServer.call reduction", "mailbox"],
  },
];
