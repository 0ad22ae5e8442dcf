/** What the catalog-wide tests cover: everything, or the one feature that `npm test -- FEATURE` names. */

import { SCENARIOS } from "../../../catalog/scenarios.ts";
import { featureOf } from "../../../catalog/summaries.ts";

const feature = process.env["MABEAM_FEATURE"];

export const SCENARIO_IDS: readonly string[] = SCENARIOS.map(({ id }) => id).filter(
  (id) => feature === undefined || featureOf(id) === feature,
);
