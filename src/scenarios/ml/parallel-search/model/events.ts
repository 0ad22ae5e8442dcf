/** Domain events of a search. */

export const SEARCH_EVENTS = {
  "search.improved": {
    description: "a team found a better value; lossPercent is its regret against the optimum",
    importance: 2,
    measurements: ["trials", "lossPercent"],
    metadata: ["team"],
  },
} as const;
