/**
 * A block of consecutive seeds of one scenario. It is plain data, so any thread can run it and produce the same report.
 */

import { runSeed, type SeedOptions, type SeedOutcome } from "#analysis/campaign/seed-run.ts";
import { withSharedCode } from "#analysis/campaign/shared-code.ts";
import { type Shrunk, shrink } from "#analysis/campaign/shrink.ts";
import { readResources } from "#api/node/resources.ts";
import type { Configured } from "#api/node/run-options.ts";
import { ok, type Result } from "#beam/base/index.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { findScenario, withFeaturesOf } from "#catalog/scenarios.ts";
import { bugParameters, type CampaignSetup, campaignSetup } from "#catalog/seeded-bug-setup.ts";
import { withPreset } from "../preset.ts";
import { checkParameters } from "../settings.ts";
import { type Drawn, drawFeatures, drawnParameters } from "./draw.ts";

export interface Block {
  readonly scenario: string;
  /** Parameters in addition to the scenario's campaign defaults. */
  readonly parameters?: Parameters;
  /** The gallery's parameters take the place of the campaign defaults. */
  readonly isPreset?: boolean;
  /** Each seed runs with features and a protocol of its own. */
  readonly drawsFeatures?: boolean;
  readonly defects: readonly string[];
  readonly first: number;
  readonly count: number;
  /** The kinds and families of fault that the user has chosen. */
  readonly kinds?: readonly string[];
  readonly faultsUs: number;
  readonly healthyUs: number;
  /** The block ends when this checker fails; null to run all seeds. */
  readonly until: string | null;
  /** Maximum number of failing seeds to shrink. With `until`, only that checker's failures are shrunk. */
  readonly shrinkMax: number;
}

export interface SeedReport {
  readonly scenario: string;
  readonly drawn?: Drawn;
  readonly outcome: SeedOutcome;
  /** The shrunk failure; undefined if the seed passed or `shrinkMax` was reached. */
  readonly small: Shrunk | undefined;
}

export interface BlockReport {
  readonly seeds: readonly SeedReport[];
  /** Wall time of the seeds, without shrinking. */
  readonly ms: number;
}

const MEAN_GAP_US = 250_000;

/** Per-thread cache of scenarios with their code already built. */
const prepared = new WeakMap<Scenario, Scenario>();

export function carryOut(block: Block): BlockReport {
  const seeds: SeedReport[] = [];
  let ms = 0;
  let shrunk = 0;
  for (let seed = block.first; seed < block.first + block.count; seed++) {
    const drawn = block.drawsFeatures
      ? drawFeatures(seed, block.parameters ?? {}, (candidate) => setupOf(block, candidate).ok)
      : undefined;
    const options = optionsOf(block, seed, drawn);
    const startedMs = performance.now();
    const outcome = runSeed(options);
    ms += performance.now() - startedMs;
    const isWanted = outcome.violation?.checker === (block.until ?? outcome.violation?.checker);
    const isToShrink = outcome.violation !== undefined && isWanted && shrunk < block.shrinkMax;
    if (isToShrink) shrunk++;
    const small = isToShrink ? shrink(options, outcome) : undefined;
    seeds.push({ scenario: block.scenario, outcome, small, ...(drawn && { drawn }) });
    if (block.until !== null && outcome.violation !== undefined && isWanted) break;
  }
  return { seeds, ms };
}

/** The options for one seed of the block, given the features drawn for it. */
export function optionsOf(block: Block, seed: number, drawn: Drawn | undefined): SeedOptions {
  const setup = setupOf(block, drawn);
  if (!setup.ok) throw new Error(setup.error);
  const { scenario, parameters, planned } = setup.value;
  // The code of drawn combinations is not kept: there are too many.
  const shared = prepared.get(scenario) ?? withSharedCode(scenario);
  if (drawn === undefined) prepared.set(scenario, shared);
  const { defects, faultsUs, healthyUs, kinds } = block;
  const resources = readResources(scenario, parameters);
  const phases = { faultsUs, healthyUs, kinds, meanGapUs: MEAN_GAP_US };
  return { scenario: shared, parameters, resources, seed, defects, planned, ...phases };
}

/** The scenario with its features and all its parameters, or why it refuses them. */
export function setupOf(
  block: Pick<Block, "scenario" | "parameters" | "isPreset" | "defects">,
  drawn?: Drawn,
): Result<Configured & CampaignSetup> {
  const found = findScenario(block.scenario);
  if (!found.ok) return found;
  const ofBugs = bugParameters(block.scenario, block.defects);
  const own = { ...ofBugs, ...(drawn && drawnParameters(drawn)), ...block.parameters };
  const given = block.isPreset ? withPreset(found.value, own) : ok(own);
  if (!given.ok) return given;
  const scenario = withFeaturesOf(found.value, given.value);
  if (!scenario.ok) return scenario;
  const { planned, ...setup } = campaignSetup(scenario.value, block.defects);
  const parameters = checkParameters(scenario.value, {
    ...(!block.isPreset && setup.parameters),
    ...given.value,
  });
  return parameters.ok ? ok({ scenario: scenario.value, parameters: parameters.value, planned }) : parameters;
}
