/** Validation of a run's settings, shared by the public API and the command line so that both accept the same. */

import { err, type InputLimits, nearestName, ok, type Result } from "#beam/base/index.ts";
import { compilePlan } from "#beam/world/faults/plan.ts";
import { readPlan } from "#beam/world/faults/plan-text.ts";
import { resolveTarget, whyImpossible } from "#beam/world/impossible-action.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { migrateSeededBugs } from "#beam/world/migration.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import { allActionsFor } from "#catalog/actions.ts";
import { CRITERION_BUG_LISTS } from "#catalog/generated/criterion-bugs.ts";
import { SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import { readResources } from "./node/resources.ts";

export const DEFAULT_SEED = 42;
export const DEFAULT_UNTIL_US = 60_000_000;

export interface RunSetup {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Checked, with defaults filled in. */
  readonly parameters: Parameters;
}

/** The inputs of a plan's text, or the first wrong line. */
export function inputsOfPlan(
  text: string,
  setup: RunSetup,
  limits: InputLimits,
): Result<readonly InputRecord[]> {
  const world = lazyWorld(setup);
  const resolve = (typed: Action): Result<Action> => {
    const action = resolveTarget(world(), typed);
    const problem = action.ok ? whyImpossible(world(), action.value) : undefined;
    return problem === undefined ? action : err(problem);
  };
  const actions = allActionsFor(setup.scenario);
  const plan = readPlan(text, actions, { limits, resolve });
  return plan.ok ? ok(compilePlan(plan.value, actions)) : plan;
}

/** Built on first use, since a large world is costly. */
function lazyWorld({ scenario, seed, parameters }: RunSetup): () => World {
  let world: World | undefined;
  return () => {
    world ??= new World({
      scenario,
      seed,
      parameters,
      resources: readResources(scenario, parameters),
      isLean: true,
    });
    return world;
  };
}

const CRITERION_BUG_NAMES = CRITERION_BUG_LISTS.flatMap(Object.keys);

/** An empty name selects nothing, so `--defect ""` replays a journal without its seeded bugs. */
export function checkSeededBugs(names: readonly string[]): Result<readonly string[]> {
  const known = [...SEEDED_BUGS.map(({ id }) => id), ...CRITERION_BUG_NAMES];
  const wanted = [...new Set(migrateSeededBugs(names))].filter((name) => name !== "");
  const unknown = wanted.find((name) => !known.includes(name));
  return unknown === undefined ? ok(wanted) : err(unknownSeededBug(unknown, known));
}

export function unknownSeededBug(name: string, known = SEEDED_BUGS.map(({ id }) => id)): string {
  if (CRITERION_BUG_NAMES.includes(name))
    return `a criterion catches the seeded bug "${name}", and no invariant; run mabeam roadmap --defect ${name}`;
  const nearest = nearestName(name, known);
  return `there is no seeded bug "${name}"; did you mean ${nearest}? docs/reference/seeded-bugs.md lists them all`;
}
