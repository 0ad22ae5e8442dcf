/** The entry of the Consensus page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "#analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "decision-log",
    title: "Consensus",
    needs: ["raft"],
    hint: "The Raft log with every entry, term and vote, and what a leader's crash does to it",
    keywords: ["Raft log", "replication", "term", "commit index", "election"],
    key: "9",
    page: "Consensus",
    linkedParams: ["proposal", "list"],
  },
];
