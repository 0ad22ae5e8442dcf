/** Runs of a scenario on the platform with a user's table, by default the penguins. */

import { readFileSync } from "node:fs";
import { Run } from "#analysis/run/run.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { provideTableScorer } from "#mabeam/platform/index.ts";
import { provideTableReader } from "#ml/learning/index.ts";
import { TABLE_SCORER } from "#ml/scoring/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { optionsFor, scenarioNamed } from "./open-run.ts";

const PENGUINS = new URL("../../../ml/learning/data/penguins.csv", import.meta.url);

export interface TableOptions {
  readonly csv?: string;
  readonly reader?: typeof readTableTask;
  readonly seed?: number;
}

/** On top of the campaign parameters. Throws the scenario's complaint about the file, if it has one. */
export function openOnTable(
  id: string,
  given: Parameters,
  { csv, reader, seed = 1 }: TableOptions = {},
): Run {
  provideTableReader(reader ?? readTableTask);
  provideTableScorer(TABLE_SCORER);
  try {
    const { campaignParameters } = scenarioNamed(id);
    const options = optionsFor(id, seed, { ...campaignParameters, data: "table.csv", ...given });
    const resources = { "table.csv": new TextEncoder().encode(csv ?? readFileSync(PENGUINS, "utf8")) };
    // Not the shared code, which takes equal parameters for equal data.
    const scenario = scenarioNamed(id, given);
    const problem = scenario.checkFiles?.(options.parameters ?? {}, resources);
    if (problem !== undefined) throw new Error(problem);
    return new Run({ ...options, scenario, resources, isLean: true });
  } finally {
    provideTableReader(readTableTask);
  }
}
