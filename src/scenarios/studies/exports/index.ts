/** Writes the trials of any scenario that has a study. */

import type { FormatWriters } from "#analysis/exports/export-format.ts";
import { trialsCsv } from "#analysis/exports/trials.ts";

export const WRITERS: FormatWriters = {
  "trials-csv": {
    whyUnavailable: ({ id, trials }) =>
      trials === undefined ? `${id} has no study, so it has no trials` : undefined,
    write: ({ world }) => trialsCsv(world.scenario.trials?.(world.nodes) ?? []),
  },
};
