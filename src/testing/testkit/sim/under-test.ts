/** What the catalog-wide tests cover: everything, or the one feature that `npm test -- FEATURE` names. */

import { folderOf } from "#catalog/folders.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";

const feature = process.env["MABEAM_FEATURE"];

export const SCENARIO_IDS: readonly string[] = SCENARIOS.map(({ id }) => id).filter(
  (id) => feature === undefined || folderOf(id) === feature,
);
