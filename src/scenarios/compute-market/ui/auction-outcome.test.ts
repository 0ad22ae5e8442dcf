// @module-tag slow
// The Auctions page on real runs: the primary button's effect shows within ten seconds, and the bars add up.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { manifest } from "../manifest.ts";
import { createComputeMarketView } from "../view/economy-views.ts";
import { auctionOutcome, sortedBids } from "./auction-outcome.ts";

function dataAt(seconds, plan, more = {}, seed = 42) {
  const options = optionsFor("compute-market", seed, { ...manifest.scenarios[0].preset, ...more });
  const run = new Run({ ...options, inputs: scriptOf(plan, ALL_ACTIONS.specs) });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createComputeMarketView().render(run, {}, {}).data;
}

test.each([
  [42, 0.5],
  [1, 4],
])("seed %d: overbidding from %d s on has cost surplus ten seconds later", (seed, atS) => {
  const data = dataAt(atS + 10, `at ${atS} s: make agent_01 bid 200 % of its value`, {}, seed);
  expect(auctionOutcome(data)).toMatchObject({
    tone: "bad",
    text: expect.stringMatching(/twice its value.*less surplus/),
  });
  const bids = sortedBids(data);
  expect(bids.some(({ trader, value, price }) => trader.agent === "agent_01" && price > value)).toBe(true);
  const winners = bids.filter(({ price }) => price !== null);
  expect(winners).toEqual(bids.slice(0, 4));
  expect(bids).toEqual(bids.toSorted((a, b) => b.bid - a.bid));
  for (const { bid, price } of winners) expect(price).toBeLessThanOrEqual(bid);
});

test("truthful bids are no news, shading pays where winners pay their bid, and a stalled market is trouble", () => {
  expect(auctionOutcome(dataAt(3, "")).tone).toBe("neutral");
  expect(auctionOutcome(dataAt(5, "", { auction: "pay_as_bid", bidPercent: 95, slots: 10 })).tone).toBe(
    "warning",
  );
  expect(auctionOutcome(dataAt(8, "at 2 s: crash n2\nat 2 s: crash n3")).text).toMatch(
    /^No auction has settled/,
  );
});
