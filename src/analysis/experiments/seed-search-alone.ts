/**
 * A single-threaded seed search: tries seeds until one violates the target invariant, then shrinks its inputs. It gives the same
 * results as the worker pool.
 *
 * Invariant: the result depends only on the request, and the failure that it finds is reproducible.
 */

import { assert, ensure } from "#beam/base/index.ts";
import type { Resources, Scenario } from "#beam/world/scenario.ts";
import { Run } from "../run/run.ts";
import { runOptionsOf } from "./open-order.ts";
import { foundOf, type RunOrder, type SeedOrder, type SeedResult } from "./order.ts";
import { searchSeed } from "./seed-search.ts";
import { SeedSearch, type SeedSearchPlan } from "./seed-search-order.ts";
import {
  type ShrinkState,
  settleShrink,
  shrinkCandidates,
  shrinkHorizonUs,
  startShrink,
} from "./shrink-steps.ts";

export type SerialSearchPlan = SeedSearchPlan & Omit<SeedOrder, "kind" | "seed" | "faults">;

export interface SeedSearchResult {
  /** Number of seeds tried, including the failing one. */
  readonly seeds: number;
  readonly found: SeedResult | null;
  readonly whyInconclusive: string | undefined;
}

export function searchSerially(
  scenario: Scenario,
  plan: SerialSearchPlan,
  resources: Resources,
): SeedSearchResult {
  const { first, count, checker, ...order } = plan;
  const hunt = new SeedSearch({ first, count, checker });
  for (let seed = hunt.hand(); seed !== undefined; seed = hunt.hand()) {
    const result = searchSeed(scenario, { ...order, kind: "seed", seed }, resources);
    assert(result.ok, `the seed search cannot start: ${result.ok ? "" : result.error}`);
    hunt.take(result.value);
  }
  return { seeds: hunt.seeds, found: hunt.found, whyInconclusive: hunt.whyInconclusive };
}

/** Shrinks a run to as few inputs as still violate the same invariant, ending at the violation. */
export function shrinkSerially(
  scenario: Scenario,
  order: Pick<RunOrder, "scenario" | "defects">,
  { seed, parameters, inputs, violation }: SeedResult,
  resources: Resources,
): Run {
  const options = runOptionsOf(scenario, { ...order, seed, parameters }, resources);
  assert(options.ok, "what was found can be run again");
  const broken = ensure(violation, "something is broken in what was found");
  assert(!broken.isOfCampaign, "a checker of the run has found it");
  const play = (state: ShrinkState, script: SeedResult["inputs"]): Run => {
    const run = new Run({ ...options.value, inputs: script, isLean: true });
    run.advance(shrinkHorizonUs(state), Number.POSITIVE_INFINITY);
    return run;
  };
  let state = startShrink(inputs, broken);
  while (!state.isDone) {
    const [script = []] = shrinkCandidates(state, 1);
    const { checks } = play(state, script);
    state = settleShrink(state, [script], [foundOf(checks.firstViolation)]);
  }
  return play(state, state.inputs);
}
