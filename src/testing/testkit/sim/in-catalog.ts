/** For tests of analyses that take a Scenario value beside an order that names it. */

import type { TrialOrder, TrialOutcome } from "#analysis/experiments/order.ts";
import { openTrial } from "#analysis/experiments/trial.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { optionsFor, scenarioNamed } from "./open-run.ts";

/** Calls a function with the catalog's scenario that its order names. */
export function inCatalog<O extends { scenario: string }, A extends unknown[], R>(
  call: (scenario: Scenario, order: O, ...rest: A) => R,
) {
  return (order: O, ...rest: A): R => call(scenarioNamed(order.scenario), order, ...rest);
}

/** Runs a trial to its end. */
export function runTrial(order: Partial<TrialOrder> & Pick<TrialOrder, "scenario" | "seed">): TrialOutcome {
  const { resources } = optionsFor(order.scenario, 1);
  const empty = { kind: "trial", parameters: {}, defects: [], inputs: [], untilUs: 3 * 1_000_000 } as const;
  const opened = inCatalog(openTrial)({ ...empty, ...order }, resources);
  if (!opened.ok) throw new Error(opened.error);
  while (opened.value.advance());
  return opened.value.outcome();
}
