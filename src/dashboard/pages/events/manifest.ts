/** The tabs of the Events page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "events",
    title: "Events",
    hint: "What happened, in sentences, and why",
    keywords: ["log", "trace", "EventStore", "correlation id", "history"],
    key: "6",
    page: "Events",
    position: 1,
  },
  {
    id: "sequence",
    title: "Sequence diagram",
    hint: "The newest messages, and whether two events are ordered or concurrent",
    keywords: ["space-time", "Lamport diagram", "causality", "happens-before", "vector clock"],
    key: "8",
    page: "Events",
    position: 2,
  },
];
