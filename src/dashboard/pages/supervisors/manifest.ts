/** The tabs of the Supervisors page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "supervision",
    title: "Supervision",
    hint: "The supervision tree, its strategies and restarts",
    keywords: ["supervision tree", "restarts", "orphans", "observer"],
    key: "2",
    page: "Supervisors",
    position: 1,
  },
  {
    id: "processes",
    title: "Processes",
    hint: "Every process: mailbox length, oldest message and utilisation",
    keywords: ["pid", "message queue", "reductions", "observer", "process map"],
    key: "3",
    page: "Supervisors",
    position: 2,
  },
];
