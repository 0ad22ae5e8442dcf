/** Every scenario with its code, for the command line and tests. The page uses `load-scenario.ts` instead. */

import { ensure, err, ok, type Result } from "../engine/base/index.ts";
import type { Scenario } from "../engine/world/scenario.ts";
import { SCENARIO_LISTS } from "./generated/scenarios.ts";
import { noSuchScenario, providedScenario } from "./load-scenario.ts";
import { SUMMARIES } from "./summaries.ts";

const BY_ID: ReadonlyMap<string, Scenario> = new Map(SCENARIO_LISTS.flat().map((one) => [one.id, one]));

/** The listed scenarios, in menu order. */
export const SCENARIOS: readonly Scenario[] = SUMMARIES.map(({ id }) =>
  ensure(BY_ID.get(id), `a manifest lists the scenario ${id}, but its feature does not export it`),
);

/** A listed or unlisted scenario. `nodes` applies to one that comes in any size. */
export function findScenario(id: string, nodes?: number): Result<Scenario> {
  const scenario = providedScenario(id) ?? BY_ID.get(id);
  if (scenario === undefined) return err(noSuchScenario(id));
  return ok(nodes === undefined ? scenario : (scenario.withNodes?.(nodes) ?? scenario));
}
