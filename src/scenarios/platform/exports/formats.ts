/** Declares the CSV export of the state fields of a user's own agents. */

import type { FeatureFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FeatureFormat[] = [
  {
    id: "agents-csv",
    title: "Your agents, CSV",
    opensIn: "The fields of each agent at each virtual second: spreadsheets, pandas, R",
    ending: "-agents.csv",
    holds: "samples",
    mime: "text/csv",
    position: 10,
    isOfOwnTeam: true,
  },
];
