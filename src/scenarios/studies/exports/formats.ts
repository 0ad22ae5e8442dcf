/** The export of a study's trials. */

import type { FolderFormat } from "#analysis/exports/formats.ts";

export const FORMATS: readonly FolderFormat[] = [
  {
    id: "trials-csv",
    title: "Trials, CSV",
    opensIn: "A study's trials, with the columns of Optuna's trials_dataframe: pandas",
    ending: "-trials.csv",
    mime: "text/csv",
    position: 10,
  },
];
