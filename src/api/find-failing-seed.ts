/** Public API: searching for a seed with which random faults violate an invariant. */

import { searchSerially, shrinkSerially } from "#analysis/experiments/seed-search-alone.ts";
import { ensure } from "#beam/base/index.ts";
import { planOfInputs } from "#beam/world/faults/plan.ts";
import { writePlan } from "#beam/world/faults/plan-text.ts";
import { migrateParameters } from "#beam/world/migration.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { allActionsFor } from "#catalog/actions.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import type { Scenario } from "./define-scenario.ts";
import { readResources } from "./node/resources.ts";
import { firstOfSeeds, openScenario, orThrow, seededBugsOf } from "./options.ts";
import type { RunOptions } from "./run-scenario.ts";

const SEEDS_MAX = 1_000_000;

interface SearchOptions extends Pick<RunOptions, "parameters" | "defects"> {
  /** How many seeds to try. Default 100. */
  readonly seeds?: number | undefined;
  /** Default 1. */
  readonly firstSeed?: number | undefined;
}

/**
 * What `findFailingSeed` found.
 *
 * @example
 * const never = defineChecker({ id: "never", check: () => "always wrong" });
 * const scenario = defineScenario({ id: "demo", children: [], checkers: [never] });
 * const failure: FailingSeed | null = await findFailingSeed(scenario);
 * [failure?.seed, failure?.checker, failure?.violation]; // => [1, "never", "always wrong"]
 */
export interface FailingSeed {
  readonly seed: number;
  /** The id of the checker. */
  readonly checker: string;
  readonly violation: string;
  readonly atUs: number;
  /**
   * "safety": one of the scenario's checkers failed, and fails again in the replay.
   * "liveness": the cluster did not recover after the faults ended. The replay reaches that state, but reports no violation.
   */
  readonly kind: "safety" | "liveness";
  /** Options with which `runScenario` repeats the run. For a safety violation the plan is shrunk to few faults. */
  readonly replay: RunOptions & { readonly faults: string };
}

/**
 * Runs seed after seed, each with 8 virtual seconds of random faults and 4 of recovery, and resolves to the first that
 * fails, or to null. It rejects if no seed fails and one of your invariants compared nothing in any of them.
 *
 * @example
 * const running = defineChecker({
 *   id: "always_running",
 *   check: ({ nowUs, statesOf }) => (nowUs > 1_000 && statesOf("counter").includes(undefined) ? "down" : undefined),
 * });
 * const children = [serverChild(counter, 0)];
 * const scenario = defineScenario({ id: "demo", nodes: 3, modules: [counter], children, checkers: [running] });
 * const failure = await findFailingSeed(scenario, { seeds: 10 });
 * const { invariants } = await runScenario(scenario, failure?.replay);
 * invariants.find(({ id }) => id === "always_running")?.violation; // => "down"
 */
export async function findFailingSeed(
  scenario: Scenario | string,
  options: SearchOptions = {},
): Promise<FailingSeed | null> {
  refuseUnknown("findFailingSeed", options, ["seeds", "firstSeed", "parameters", "defects"]);
  const count = wholeNumber("seeds", options.seeds ?? 100, 1, SEEDS_MAX);
  const first = firstOfSeeds(options.firstSeed ?? 1, count);
  const opened = await openScenario(scenario, options.parameters);
  const defects = seededBugsOf(options.defects);
  const given = migrateParameters(opened.parameters, options.parameters ?? {});
  const order = { scenario: opened.id, parameters: given, defects };
  orThrow(resolveParameters(opened, order.parameters));
  const resources = readResources(opened, order.parameters);
  const plan = { ...order, first, count, checker: null };
  const { found, whyInconclusive } = searchSerially(opened, plan, resources);
  if (whyInconclusive !== undefined) throw new Error(whyInconclusive);
  if (found === null) return null;
  const original = ensure(found.violation, "a failing seed has a violation");
  const shrunk = original.isOfCampaign ? undefined : shrinkSerially(opened, order, found, resources);
  const { checker, text, atUs } = shrunk?.checks.firstViolation ?? original;
  const { seed, parameters } = found;
  const faults = writePlan(planOfInputs(shrunk?.world.givenInputs() ?? found.inputs), allActionsFor(opened));
  return {
    seed,
    checker,
    violation: text,
    atUs,
    kind: original.isOfCampaign ? "liveness" : "safety",
    replay: { seed, until: `${atUs + 1}us`, parameters, faults, defects },
  };
}
