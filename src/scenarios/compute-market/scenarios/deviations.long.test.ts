// Summed over seeds, each of the nine deviations earns less than honesty, and no less once its mechanism is turned off.

import { beforeAll, describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { sum } from "#beam/numeric/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { agentName } from "#mabeam/platform/index.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { suggestedDeviator } from "../incentives/suggested-deviators.ts";
import { MECHANISM_IDS } from "../names.ts";
import { summarizeEconomy } from "../readings/summary.ts";

const AGENTS = 6;
/**
 * Consecutive, and a multiple of the number of agents, so that each plays every part equally often. Over the soak's 18,
 * the weakest lead (dynamic pricing, off) is more than four standard errors above zero.
 */
const SEEDS = testSeeds([1, 2, 3, 4, 5, 6], 3 * AGENTS);
const [FIRST_SEED] = SEEDS;

/** All nine deviations share a run, since each mechanism counts its own earnings. Returns each deviator's lead. */
function leadsIn(seed, incentives) {
  const agents = Array.from({ length: AGENTS }, (_, i) => agentName((seed + i) % AGENTS));
  const plan = MECHANISM_IDS.map(
    (id) => `at 100 ms: make ${suggestedDeviator(id, agents)} deviate from ${id.replaceAll("_", " ")}`,
  );
  const nodes = seed < FIRST_SEED + SEEDS.length / 3 ? 3 : 1;
  const cluster = { nodes, agentsPerNode: AGENTS / nodes, trialEveryTasks: 0, learningRate: 0.1 };
  const run = new Run({
    ...optionsFor("compute-market", seed, { ...cluster, incentives, conduct: "honest" }),
    inputs: scriptOf(plan.join("\n"), ALL_ACTIONS.specs),
    checks: false,
    isLean: true,
  });
  run.advance(12_000_000, Number.POSITIVE_INFINITY);
  return summarizeEconomy(run.world.nodes).incentives.map(({ [incentives]: { deviator, honest } }) => {
    expect([deviator, honest]).not.toContain(null);
    return deviator - honest;
  });
}

describe.each([
  ["on", "earns less than an honest agent", -1],
  ["off", "earns more than an honest agent", 1],
])(`with the mechanisms %s, from seed ${FIRST_SEED}, a deviator %s`, (incentives, _claim, sign) => {
  let runs: number[][];
  beforeAll(() => {
    runs = SEEDS.map((seed) => leadsIn(seed, incentives));
  }, 600_000);

  test.each(MECHANISM_IDS)("%s", (id) => {
    const leads = runs.map((run) => run[MECHANISM_IDS.indexOf(id)]);
    expect(sign * sum(leads), `leads: ${leads}`).toBeGreaterThan(0);
  });
});
