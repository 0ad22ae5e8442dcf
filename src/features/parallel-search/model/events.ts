/** Domain events of a search. */

export const SEARCH_EVENTS = {
  "search.improved": {
    description: "a team has found a better value; lossPercent: against the best there is",
    importance: 2,
    measurements: ["trials", "lossPercent"],
    metadata: ["team"],
  },
} as const;
