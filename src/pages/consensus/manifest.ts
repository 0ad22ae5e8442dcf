/** The tabs of the Consensus page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "../../analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "decision-log",
    title: "Consensus",
    needs: ["raft"],
    hint: "The decisions in the Raft log, and what a leader's crash does to them",
    page: "Consensus",
    position: 1,
    linkedParams: ["proposal"],
    // The box offices have no single log, and compare their replicas on the next tab.
    replacedBy: "seats",
  },
  {
    id: "consensus",
    title: "Replication",
    needs: ["raft"],
    hint: "Raft logs, terms and votes, or replicas compared by protocol",
    keywords: ["Raft log", "consensus", "term", "commit index", "election"],
    key: "9",
    page: "Consensus",
    position: 2,
  },
];
