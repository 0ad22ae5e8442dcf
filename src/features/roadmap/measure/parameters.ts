/** The behaviour that the criteria are measured with. */

import { editionIn, NEWEST_EDITION } from "../../../engine/world/edition.ts";
import type { Parameters, Scenario } from "../../../engine/world/scenario.ts";

/** The newest edition, where the scenario has editions, overridden by an experiment's own parameters. */
export function withRoadmapParameters(scenario: Scenario, own: Parameters): Parameters {
  return editionIn(scenario.parameters, own) === undefined ? own : { edition: NEWEST_EDITION, ...own };
}
