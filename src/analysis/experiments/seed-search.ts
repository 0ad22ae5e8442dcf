/** Runs one seed of a seed search, and finds the moment before its violation. */

import { assert, ok, type Result } from "#beam/base/index.ts";
import type { Resources, Scenario } from "#beam/world/scenario.ts";
import { replaySeed, runSeed, type SeedOptions } from "../campaign/seed-run.ts";
import { Run } from "../run/run.ts";
import { runOptionsOf } from "./open-order.ts";
import { foundOf, type Moment, type SeedOrder, type SeedResult } from "./order.ts";

/** The usual phases of a campaign. */
const PHASES = { faultsUs: 8_000_000, healthyUs: 4_000_000 } as const;
/** Mean time between faults at the rates "many" and "few". The seeds in the seeded-bug catalogue assume "many". */
const GAP_US = 250_000;
const LONG_GAP_US = 3_000_000;

export function searchSeed(base: Scenario, order: SeedOrder, resources: Resources): Result<SeedResult> {
  const chosen = { ...base.campaignParameters, ...order.parameters };
  const run = runOptionsOf(base, { ...order, parameters: chosen }, resources);
  if (!run.ok) return run;
  const { scenario, parameters } = run.value;
  const { seed, defects, strikes = "many" } = order;
  const meanGapUs = strikes === "few" ? LONG_GAP_US : GAP_US;
  const options: SeedOptions = { scenario, parameters, resources, seed, defects, ...PHASES, meanGapUs };
  const given = order.faults ?? (strikes === "none" ? [] : undefined);
  const outcome = given === undefined ? runSeed(options) : replaySeed(options, given);
  const { events, faults, idle } = outcome;
  const violation = foundOf(outcome.violation);
  const inputs = violation === null ? [] : outcome.inputs;
  const before = violation === null ? null : momentBefore(options, inputs, violation.atUs);
  return ok({ kind: "seed", seed, parameters: chosen, events, faults, inputs, violation, idle, before });
}

/** Replays the inputs up to the last microsecond before the violation. */
function momentBefore(options: SeedOptions, inputs: SeedResult["inputs"], brokenAtUs: number): Moment {
  const { scenario, parameters, resources, seed, defects } = options;
  const run = new Run({ scenario, parameters, resources, seed, defects, inputs, isLean: true });
  const atUs = Math.max(0, brokenAtUs - 1);
  run.advance(atUs, Number.POSITIVE_INFINITY);
  assert(!run.stopped, "a run replayed from its inputs breaks where it broke before");
  return { atUs, hash: run.world.hash() };
}
