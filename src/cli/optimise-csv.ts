/** `optimise --csv`: the trials of all searches in one table. They take no simulated time, so the time columns are empty. */

import { writeFileSync } from "node:fs";
import { trialsCsv } from "../analysis/exports/trials.ts";
import { type Objective, pointAt } from "../platform/mabeam/samplers/index.ts";
import type { OwnObjective } from "./optimise-file.ts";
import type { SamplerResult } from "./optimise-search.ts";

export function writeTrials(
  path: string,
  objective: Objective | OwnObjective,
  results: readonly SamplerResult[],
): void {
  const sign = "sign" in objective ? objective.sign : 1;
  const isOneStudy = results.length === 1 && results[0]?.searches.length === 1;
  const records = results.flatMap(({ sampler, searches }) =>
    searches.flatMap(({ trials }, seed) =>
      trials.map(({ place, state, value }, number) => ({
        number,
        state,
        value: value === null ? null : sign * value,
        beganUs: null,
        endedUs: null,
        params: pointAt(objective.space, place),
        ...(isOneStudy ? {} : { userAttrs: { sampler: sampler.id, seed } }),
      })),
    ),
  );
  writeFileSync(path, trialsCsv(records));
}
