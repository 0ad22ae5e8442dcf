// Compares selling a night's hours as packages and one by one, to the same agents.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readMarket } from "../readings/market.ts";

const ALL = Number.POSITIVE_INFINITY;

function nights(mechanism: string) {
  const run = new Run(optionsFor("all-or-nothing", 1, { mechanism }));
  run.advance(30 * SECOND_US, ALL);
  expect(run.checks.firstViolation).toBeUndefined();
  const shares = run.samples.flatMap(({ charts }) => Object.values(charts["welfare"] ?? {}));
  const agents = readMarket(run.world.nodes)?.agents ?? [];
  return {
    mean: shares.reduce((a, b) => a + b, 0) / shares.length,
    jobs: agents.map(({ finished }) => finished?.jobs),
    gains: agents.map(({ gains }) => gains.surplus),
  };
}

test("together nothing is wasted and nobody loses; hour by hour both happen, with the same trainings", () => {
  const [together, single] = [nights("together"), nights("hour_by_hour")];
  expect(single.jobs).toEqual(together.jobs);
  expect(together.mean).toBe(1);
  expect(Math.min(...together.gains)).toBeGreaterThanOrEqual(0);
  expect(single.mean).toBeLessThan(0.85);
  expect(Math.min(...single.gains)).toBeLessThan(0);
});

test("an auctioneer that is killed after the booking tells what was sold, and one of packages sells by no other rule", () => {
  const run = openRun("all-or-nothing", 1, { parameters: { mechanism: "together", lie: 0 } });
  run.advance(1_200_045, ALL);
  expect(giveInput(run.world, { kind: "kill_process", target: "n1:auctioneer", reason: "kill" }).ok).toBe(
    true,
  );
  run.advance(1_900_000, ALL);
  const agents = readMarket(run.world.nodes)?.agents ?? [];
  expect(agents.some(({ gains }) => gains.surplus > 0)).toBe(true);
  expect(giveInput(run.world, { kind: "set_rule", target: "n1:auctioneer", rule: "vcg" })).toEqual({
    ok: false,
    error: "n1:auctioneer supports these rules: hour_by_hour, together",
  });
});
