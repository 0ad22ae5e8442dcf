/** Lets the scenarios of this thread read users' tables and score models on them. The page loads it only for a run with data. */

import { provideTableScorer } from "#mabeam/platform/index.ts";
import { provideTableReader } from "#ml/learning/index.ts";
import { TABLE_SCORER } from "#ml/scoring/index.ts";
import { readTableTask } from "#ml/tables/index.ts";

export function installTableReader(): void {
  provideTableReader(readTableTask);
  provideTableScorer(TABLE_SCORER);
}
