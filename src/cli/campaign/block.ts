/**
 * A block of consecutive seeds of one scenario. It is plain data, so any thread can run it and produce the same report.
 */

import { runSeed, type SeedOptions, type SeedOutcome } from "../../analysis/campaign/seed-run.ts";
import { withSharedCode } from "../../analysis/campaign/shared-code.ts";
import { type Shrunk, shrink } from "../../analysis/campaign/shrink.ts";
import { readResources } from "../../api/resources.ts";
import { findScenario } from "../../catalog/scenarios.ts";
import { campaignSetup } from "../../catalog/seeded-bug-setup.ts";
import { err, ok, type Result } from "../../engine/base/index.ts";
import { type Parameters, resolveParameters, type Scenario } from "../../engine/world/scenario.ts";

export interface Block {
  readonly scenario: string;
  /** Beside those of campaigns. */
  readonly parameters?: Parameters;
  readonly defects: readonly string[];
  readonly first: number;
  readonly count: number;
  readonly faultsUs: number;
  readonly healthyUs: number;
  /** Ends the block when this checker has objected; null: no seed ends it. */
  readonly until: string | null;
  /** Failing seeds that are shrunk, at most; of a block that ends with a checker only those it objects to. */
  readonly shrinkMax: number;
}

export interface SeedReport {
  readonly scenario: string;
  readonly outcome: SeedOutcome;
  /** Undefined when nothing failed, or enough was shrunk already. */
  readonly small: Shrunk | undefined;
}

export interface BlockReport {
  readonly seeds: readonly SeedReport[];
  /** Wall time of the seeds, without shrinking. */
  readonly ms: number;
}

const MEAN_GAP_US = 250_000;

/** Scenarios of this thread that have run, with their code made. */
const prepared = new WeakMap<Scenario, Scenario>();

export function carryOut(block: Block): BlockReport {
  const options = optionsOf(block);
  if (!options.ok) throw new Error(options.error);
  const seeds: SeedReport[] = [];
  let ms = 0;
  let shrunk = 0;
  for (let seed = block.first; seed < block.first + block.count; seed++) {
    const startedMs = performance.now();
    const outcome = runSeed({ ...options.value, seed });
    ms += performance.now() - startedMs;
    const isWanted = outcome.violation?.checker === (block.until ?? outcome.violation?.checker);
    const isToShrink = outcome.violation !== undefined && isWanted && shrunk < block.shrinkMax;
    if (isToShrink) shrunk++;
    const small = isToShrink ? shrink({ ...options.value, seed }, outcome) : undefined;
    seeds.push({ scenario: block.scenario, outcome, small });
    if (block.until !== null && outcome.violation !== undefined && isWanted) break;
  }
  return { seeds, ms };
}

export function optionsOf(block: Block): Result<SeedOptions> {
  const found = findScenario(block.scenario);
  if (!found.ok) return found;
  const scenario = prepared.get(found.value) ?? withSharedCode(found.value);
  prepared.set(found.value, scenario);
  const { planned, ...setup } = campaignSetup(scenario, block.defects);
  const parameters = resolveParameters(scenario, { ...setup.parameters, ...block.parameters });
  if (!parameters.ok) return err(parameters.error);
  const { defects, faultsUs, healthyUs, first: seed } = block;
  const resources = readResources(scenario, parameters.value);
  const phases = { faultsUs, healthyUs, meanGapUs: MEAN_GAP_US };
  return ok({ scenario, parameters: parameters.value, resources, seed, defects, planned, ...phases });
}
