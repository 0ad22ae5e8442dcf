/** The tabs of the Events page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "../../analysis/catalog.ts";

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
    id: "spacetime",
    title: "Space-time",
    hint: "Lamport diagram: messages, happens-before and vector clocks",
    keywords: ["sequence diagram", "Lamport diagram", "causality"],
    key: "8",
    page: "Events",
    position: 2,
  },
];
