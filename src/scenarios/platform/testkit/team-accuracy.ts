/** The team's accuracy against its two baselines: the well-tuned learner and the control. */

import { expect } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readHistory } from "#dashboard/pages/overview/view/history.ts";
import { summarizePlatform } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

export const LANDING_SEED = 42;

/** How many points the landing page's team is behind its tuned learner after 30 s. */
export function gapOf(seed: number): number {
  const run = new Run({ ...optionsFor(DEFAULT_SCENARIO.id, seed, DEFAULT_SCENARIO.preset), checks: false });
  run.advance(30_000_000, Number.POSITIVE_INFINITY);
  // The learner catches up over several readings.
  let history = readHistory(run, []);
  while (history.lines["One well-tuned learner"].at(-1) === null) history = readHistory(run, []);
  const { Agents: agents, "One well-tuned learner": learner } = history.lines;
  expect(learner.at(-1)).toBeGreaterThan(98);
  expect(agents[10]).toBeGreaterThan((history.baselines.Control[10] ?? expect.unreachable()) + 3);
  return learner.at(-1) - agents.at(-1);
}

/** One line for each seed on which the default team is below 93% after 60 s, or no better than its control. */
export function missesAmong(seeds: readonly number[]): readonly string[] {
  return seeds.flatMap((seed) => {
    const run = new Run({ ...optionsFor("platform", seed, {}), isLean: true, checks: false });
    run.advance(60_000_000, Number.POSITIVE_INFINITY);
    const { accuracy, baselineAccuracy } = summarizePlatform(run.world.nodes);
    const isReached = accuracy !== null && accuracy >= 0.93 && accuracy > (baselineAccuracy ?? 1);
    return isReached ? [] : [`seed ${seed}: ${accuracy} against ${baselineAccuracy}`];
  });
}
