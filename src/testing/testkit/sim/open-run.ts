/** Runs of the shipped scenarios for tests, with their data files and, by default, the cheap settings of campaigns. */

import { readFileSync } from "node:fs";
import { withSharedCode } from "#analysis/campaign/shared-code.ts";
import { Run, type RunOptions } from "#analysis/run/run.ts";
import { type Parameters, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { findScenario, withFeaturesOf } from "#catalog/scenarios.ts";

const DIGITS = new URL("../../../ml/learning/data/digits.bin", import.meta.url);

export function scenarioNamed(id: string, parameters: Parameters = {}): Scenario {
  const found = findScenario(id);
  const scenario = found.ok ? withFeaturesOf(found.value, parameters) : found;
  if (!scenario.ok) throw new Error(scenario.error);
  return scenario.value;
}

/** Tests open very many runs: the data is read once, and the code of a scenario made once. */
const shared = new Map<Scenario, Scenario>();
let bytes: Uint8Array | undefined;

function prepared(scenario: Scenario): Scenario {
  const known = shared.get(scenario) ?? withSharedCode(scenario);
  shared.set(scenario, known);
  return known;
}

function digits(): Uint8Array {
  bytes ??= new Uint8Array(readFileSync(DIGITS));
  return bytes;
}

export function resourcesFor(scenario: Scenario): RunOptions["resources"] {
  return scenario.resources.includes("digits") ? { digits: digits() } : {};
}

export function optionsFor(id: string, seed: number, given?: Parameters): RunOptions {
  const scenario = scenarioNamed(id, given);
  const parameters = resolveParameters(scenario, given ?? scenario.campaignParameters ?? {});
  if (!parameters.ok) throw new Error(parameters.error);
  const resources = resourcesFor(scenario);
  return { scenario: prepared(scenario), seed, parameters: parameters.value, resources };
}

export function openRun(id: string, seed: number, more: Partial<RunOptions> = {}): Run {
  return new Run({ ...optionsFor(id, seed), ...more });
}
