// Liveness of the economy after random faults, and its runs on a table, in other clusters and at stage 0.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { Run } from "#analysis/run/run.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { installTableReader } from "#worker/table-reader.ts";
import { summarizeEconomy } from "../readings/summary.ts";
import { MONEY_SUPPLY } from "../rules/ledger.ts";

const ALL = Number.POSITIVE_INFINITY;
const PHASES = { faultsUs: 6_000_000, healthyUs: 3_000_000, meanGapUs: 250_000 };

const EVERYTHING = { taskEveryMs: 500, slots: 2, incentives: "on", auction: "combinatorial" };

test.each([
  ...testSeeds([1], 2).map((seed) => [seed]),
  ...testSeeds([3], 2).map((seed) => [seed, EVERYTHING]),
])(
  "seed %i: rounds settle again after random faults, and no credit is lost",
  (seed, parameters = undefined) => {
    const options = optionsFor("compute-market", seed, parameters);
    const { inputs, untilUs, violation } = runSeed({ ...options, defects: [], ...PHASES });
    expect(violation).toBeUndefined();
    const run = new Run({ ...options, inputs, checks: false, isLean: true });
    run.advance(untilUs, ALL);
    const { rounds } = summarizeEconomy(run.world.nodes);
    run.advance(untilUs + 3_000_000, ALL);
    const after = summarizeEconomy(run.world.nodes);
    expect(after.rounds).toBeGreaterThanOrEqual(rounds + 2);
    expect(after.money).toBe(MONEY_SUPPLY);
  },
  60_000,
);

installTableReader();

const PENGUINS = new Uint8Array(readFileSync("src/ml/learning/data/penguins.csv"));

test.each([
  { data: "table.csv", target: "species" },
  { data: "table.csv", target: "body_mass_g", incentives: "on", auction: "combinatorial" },
  { nodes: 1, agentsPerNode: 3, slots: 2, grants: 1 },
  { nodes: 6, agentsPerNode: 3, slots: 12, auction: "english" },
  { stage: 0, incentives: "on" },
])(
  "agents trade and learn with %j",
  (parameters) => {
    const options = optionsFor("compute-market", 1, parameters);
    const run = new Run({
      ...options,
      resources: { ...options.resources, "table.csv": PENGUINS },
      isLean: true,
    });
    run.advance(14_000_000, ALL);
    const { rounds, modelsSold, agents } = summarizeEconomy(run.world.nodes);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(rounds).toBeGreaterThanOrEqual(12);
    expect(modelsSold).toBeGreaterThan(0);
    expect(Math.max(...agents.map(({ accuracy }) => accuracy))).toBeGreaterThan(0.4);
  },
  60_000,
);
