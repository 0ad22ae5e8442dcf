// The combinatorial auction against exhaustive search, and its payments.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { sum } from "#beam/numeric/index.ts";
import { sellBundles, supplyOf } from "./bundle-auction.ts";

const SHAPES = [
  { slots: 1, data: 1 },
  { slots: 2, data: 1 },
  { slots: 2, data: 2 },
];
const bundlesOf = (values) =>
  values.flatMap((value, i) => (value > 0 ? [{ ...SHAPES[i], value, bid: value }] : []));
const bidder = fc.array(fc.integer({ min: -20, max: 60 }), { minLength: 3, maxLength: 3 }).map(bundlesOf);
const total = (awards, field) => sum(awards.map(({ bundle }) => bundle?.[field] ?? 0));

function exhaustive([own, ...others], { slots, data }) {
  if (own === undefined) return 0;
  const fitting = own.filter((bundle) => bundle.slots <= slots && bundle.data <= data);
  const totals = fitting.map(
    (one) => one.bid + exhaustive(others, { slots: slots - one.slots, data: data - one.data }),
  );
  return Math.max(exhaustive(others, { slots, data }), ...totals);
}

test("two smaller bundles beat the highest bid, and each pays what the loser would have added", () => {
  const awards = sellBundles(
    [bundlesOf([0, 0, 100]), bundlesOf([70]), bundlesOf([0, 60])],
    { slots: 3, data: 2 },
    0,
  );
  expect(awards.map(({ bundle, payment }) => [bundle?.slots, payment])).toEqual([
    [undefined, 0],
    [1, 40],
    [2, 30],
  ]);
});

test("the winners are optimal, and no false bid gains", async () => {
  const bidders = fc.array(bidder, { minLength: 1, maxLength: 6 });
  const property = fc.property(
    bidders,
    fc.integer({ min: 1, max: 9 }),
    fc.nat(400),
    (bids, slots, percent) => {
      const supply = supplyOf(slots);
      expect(total(sellBundles(bids, supply, 0), "bid")).toBe(exhaustive(bids, supply));
      const surplusWith = (own) => {
        const [{ bundle, payment }] = sellBundles(bids.with(0, own), supply, 1);
        return (bundle?.value ?? 0) - payment;
      };
      const scaled = bids[0].map((one) => ({ ...one, bid: Math.floor((one.bid * percent) / 100) }));
      expect(surplusWith(bids[0])).toBeGreaterThanOrEqual(Math.max(0, surplusWith(scaled)));
    },
  );
  await fc.assert(property, { numRuns: 150 });
});

test.each([1, 5, 400])("250 bidders in pools use up %i slots' data, and no more", (slots) => {
  const bids = Array.from({ length: 250 }, (_, i) => bundlesOf([50 + (i % 7), 60, 100 + (i % 11)]));
  const awards = sellBundles(bids, supplyOf(slots), 1);
  expect(awards).toHaveLength(250);
  expect(total(awards, "slots")).toBeLessThanOrEqual(slots);
  expect(total(awards, "data")).toBe(supplyOf(slots).data);
});
