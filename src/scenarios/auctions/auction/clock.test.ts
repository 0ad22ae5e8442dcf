// With a price step of one credit, clock auctions give exactly the same units and payments as sealed-bid auctions.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type ClockKind, hear, openClock, saleOf, turn } from "./clock.ts";
import type { Demand } from "./mechanism.ts";
import { mechanismOf, SEALED_RULES } from "./rules.ts";

const TOP = 12;

/** All bidders answer every price honestly, in their order. */
function play(kind: ClockKind, demands: readonly Demand[], supply: number, step = 1) {
  let clock = openClock({ kind, supply, reserve: 1, step, top: TOP });
  for (let turns = 0; turns <= TOP; turns++) {
    for (const [bidder, demand] of demands.entries())
      clock = hear(clock, `${bidder}`, clock.price, demand.filter((value) => value >= clock.price).length);
    const next = turn(clock);
    clock = next.clock;
    if (next.isOver) return { clock, outcome: mechanismOf(kind)(saleOf(clock)) };
  }
  throw new Error("a clock comes to an end");
}

const demands = fc.array(
  fc
    .array(fc.integer({ min: 1, max: TOP }), { minLength: 1, maxLength: 5 })
    .map((all) => all.sort((a, b) => b - a)),
  { minLength: 1, maxLength: 5 },
);

test("an ascending clock finds the uniform price", async () => {
  await fc.assert(
    fc.property(demands, fc.integer({ min: 1, max: 12 }), (all, supply) => {
      const { outcome } = play("english", all, supply);
      const sealed = SEALED_RULES.uniform_price({ supply, reserve: 1, demands: all });
      expect(outcome.price).toBe(sealed.price);
      expect(outcome.awards.reduce((sum, { payment }) => sum + payment, 0)).toBe(
        sealed.awards.reduce((sum, { payment }) => sum + payment, 0),
      );
    }),
  );
});

test("a descending clock sells to whom sealed first-price bids would", async () => {
  await fc.assert(
    fc.property(demands, fc.integer({ min: 1, max: 12 }), (all, supply) => {
      const sealed = SEALED_RULES.pay_as_bid({ supply, reserve: 1, demands: all });
      expect(play("dutch", all, supply).outcome.awards).toEqual(sealed.awards);
    }),
  );
});

test("larger steps are faster and lose less than a step per unit", () => {
  const all = [
    [12, 9, 4],
    [11, 8, 8],
    [10, 3],
  ];
  const { clock, outcome } = play("english", all, 4, 3);
  expect(clock.path).toEqual([
    { price: 1, wanted: 8 },
    { price: 4, wanted: 7 },
    { price: 7, wanted: 6 },
    { price: 10, wanted: 3 },
  ]);
  expect(outcome.price).toBe(7);
  expect(outcome.awards.reduce((sum, { units }) => sum + units, 0)).toBe(4);
});

test("an answer that comes late or twice is not heard; who falls silent while the price rises is out", () => {
  let clock = openClock({ kind: "english", supply: 1, reserve: 1, step: 1, top: TOP });
  clock = hear(hear(hear(clock, "a", 1, 2), "a", 1, 9), "b", 1, 1);
  expect(clock.heard.map(({ wanted }) => wanted)).toEqual([2, 1]);
  clock = turn(clock).clock;
  expect(hear(clock, "a", 1, 1)).toBe(clock);
  const { clock: end, isOver } = turn(hear(clock, "b", 2, 1));
  expect(isOver).toBe(true);
  expect(mechanismOf("english")(saleOf(end)).awards).toEqual([
    { units: 0, payment: 0 },
    { units: 1, payment: 1 },
  ]);
});
