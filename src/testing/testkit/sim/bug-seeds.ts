/**
 * Seeds that expose seeded bugs. A bug's own `seed` is tried first, then the following ones, so that an unrelated change does
 * not fail a test while campaigns still find the bug.
 */

import { runSeed, type SeedOptions, type SeedOutcome } from "#analysis/campaign/seed-run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { bugParameters, campaignSetup } from "#catalog/seeded-bug-setup.ts";
import { findSeededBug } from "#catalog/seeded-bugs.ts";
import { optionsFor, scenarioNamed } from "./open-run.ts";

const TRIES_MAX = 60;

/** The campaign phases that the bugs' seeds assume. */
export const PHASES = {
  faultsUs: 8 * SECOND_US,
  healthyUs: 4 * SECOND_US,
  meanGapUs: SECOND_US / 4,
} as const;

export interface FoundBug {
  readonly options: SeedOptions;
  readonly outcome: SeedOutcome;
}

/** The first run, starting at the bug's own seed or at `from`, in which the seeded bug's own checker fails. */
export function runThatFinds(id: string, from?: number): FoundBug {
  const seededBug = findSeededBug(id);
  if (!seededBug.ok) throw new Error(seededBug.error);
  const { scenario, checker, seed: known = 1 } = seededBug.value;
  const first = from ?? known;
  const { parameters, planned } = campaignSetup(scenarioNamed(scenario, bugParameters(scenario, [id])), [id]);
  for (let seed = first; seed < first + TRIES_MAX; seed++) {
    const options = { ...optionsFor(scenario, seed, parameters), defects: [id], planned, ...PHASES };
    const outcome = runSeed(options);
    if (outcome.violation?.checker === checker) return { options, outcome };
  }
  throw new Error(`${checker} does not find ${id} with the seeds from ${first} on`);
}
