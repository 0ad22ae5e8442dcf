/** What the catalog-wide tests cover: everything, or the one scenario folder that `npm test -- FOLDER` names. */

import { folderOf } from "#catalog/folders.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";

const chosen = process.env["MABEAM_FOLDER"];

export const SCENARIO_IDS: readonly string[] = SCENARIOS.map(({ id }) => id).filter(
  (id) => chosen === undefined || folderOf(id) === chosen,
);
