/** The tabs of the Decisions page, which the navigation lists before any of its code is loaded. */

import type { PageEntry } from "../../analysis/catalog.ts";

export const TABS: readonly PageEntry[] = [
  {
    id: "coordination",
    title: "Proposals",
    needs: ["dashboard"],
    hint: "Each proposal with its vote and its messages, and all protocols compared",
    keywords: ["trials", "coordination", "coordinator", "protocol", "vote", "quorum", "Byzantine"],
    page: "Decisions",
    position: 1,
  },
  {
    id: "search",
    title: "Trials",
    needs: ["learning-team"],
    hint: "The values that the agents have tried, and a handle to propose or force your own",
    keywords: ["search", "propose", "force", "freeze", "suggest a value"],
    page: "Decisions",
    position: 1.5,
    linkedParams: ["variable"],
  },
  {
    id: "variables",
    title: "Variables",
    needs: ["variables"],
    hint: "Universal variables with their versions and proposals",
    keywords: ["learning_rate", "proposals", "votes", "rollback"],
    key: "4",
    page: "Decisions",
    position: 2,
  },
];
