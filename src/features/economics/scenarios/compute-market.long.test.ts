// Liveness of the economy after random faults.

import { expect, test } from "vitest";
import { runSeed } from "../../../analysis/campaign/seed-run.ts";
import { Run } from "../../../analysis/run/run.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { summarizeEconomy } from "../readings/summary.ts";
import { MONEY_SUPPLY } from "../rules/ledger.ts";

const ALL = Number.POSITIVE_INFINITY;
const PHASES = { faultsUs: 6_000_000, healthyUs: 3_000_000, meanGapUs: 250_000 };

test.each([1, 2, 3, 4])(
  "seed %i: rounds settle again after random faults, and no credit is lost",
  (seed) => {
    const options = optionsFor("compute-market", seed);
    const { inputs, untilUs, violation } = runSeed({ ...options, defects: [], ...PHASES });
    expect(violation).toBeUndefined();
    const run = new Run({ ...options, inputs, checks: false });
    run.advance(untilUs, ALL);
    const { rounds } = summarizeEconomy(run.world.nodes);
    run.advance(untilUs + 3_000_000, ALL);
    const after = summarizeEconomy(run.world.nodes);
    expect(after.rounds).toBeGreaterThanOrEqual(rounds + 2);
    expect(after.money).toBe(MONEY_SUPPLY);
  },
  60_000,
);
