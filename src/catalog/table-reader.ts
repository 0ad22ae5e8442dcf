/** Lets the scenarios of this thread read users' tables. The page loads it only for a run with data. */

import { provideTableReader } from "../platform/mabeam/learning/index.ts";
import { readTableTask } from "../platform/mabeam/tables/index.ts";

export function installTableReader(): void {
  provideTableReader(readTableTask);
}
