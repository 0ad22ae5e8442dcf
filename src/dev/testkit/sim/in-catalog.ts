/** For tests of analyses that take a Scenario value beside an order that names it. */

import type { Scenario } from "../../../engine/world/scenario.ts";
import { scenarioNamed } from "./open-run.ts";

/** Calls a function with the catalog's scenario that its order names. */
export function inCatalog<O extends { scenario: string }, A extends unknown[], R>(
  call: (scenario: Scenario, order: O, ...rest: A) => R,
) {
  return (order: O, ...rest: A): R => call(scenarioNamed(order.scenario), order, ...rest);
}
