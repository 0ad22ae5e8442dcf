/** Declares the CSV export of the state fields of a user's own agents. */

import type { FolderFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FolderFormat[] = [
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
