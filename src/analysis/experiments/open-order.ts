/** Turns a work request into run options, or reports its invalid parameters. */

import { ok, type Result } from "#beam/base/index.ts";
import { type Resources, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { withSharedCode } from "../campaign/shared-code.ts";
import type { RunOptions } from "../run/run.ts";
import type { RunOrder } from "./order.ts";

/** Scenarios whose code has been made from this data: many orders in a row are runs of the same scenario. */
const prepared = new WeakMap<Resources, WeakMap<Scenario, Scenario>>();

/** What a run needs, from an order that may have come from outside. */
export function runOptionsOf(scenario: Scenario, order: RunOrder, resources: Resources): Result<RunOptions> {
  const parameters = resolveParameters(scenario, order.parameters);
  if (!parameters.ok) return parameters;
  const { seed, defects } = order;
  return ok({
    scenario: prepare(scenario, resources),
    parameters: parameters.value,
    resources,
    seed,
    defects,
  });
}

function prepare(scenario: Scenario, resources: Resources): Scenario {
  const known = prepared.get(resources) ?? new WeakMap<Scenario, Scenario>();
  prepared.set(resources, known);
  const shared = known.get(scenario) ?? withSharedCode(scenario);
  known.set(scenario, shared);
  return shared;
}
