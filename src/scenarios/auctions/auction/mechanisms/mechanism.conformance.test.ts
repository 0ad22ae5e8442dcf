// Tests every mechanism's invariants, and checks by search whether misreporting pays where theory says that it does.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { affordable, type Demand, isDemand, type Mechanism, type Sale, worthOf } from "../mechanism.ts";
import { efficiency, jainIndex, optimalWelfare, revenue, welfare } from "../properties.ts";
import { SEALED_RULES, type SealedRule } from "../rules.ts";

const RULES = Object.keys(SEALED_RULES) as SealedRule[];

const demand = (unitsMax: number): fc.Arbitrary<Demand> =>
  fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: unitsMax }).map((all) => all.sort((a, b) => b - a));

const sales = fc.record({
  supply: fc.nat(12),
  reserve: fc.integer({ min: 1, max: 6 }),
  demands: fc.array(demand(5), { minLength: 1, maxLength: 5 }),
});

const unitsOf = (rule: SealedRule, sale: Sale) => SEALED_RULES[rule](sale).awards.map(({ units }) => units);

describe.each(RULES)("%s", (rule) => {
  const mechanism = SEALED_RULES[rule];

  test("sells no more than there is, charges nobody more than it said, and losers nothing", async () => {
    await fc.assert(
      fc.property(sales, (sale) => {
        const { awards, price } = mechanism(sale);
        const sold = awards.reduce((sum, { units }) => sum + units, 0);
        expect(awards).toHaveLength(sale.demands.length);
        expect(sold).toBeLessThanOrEqual(sale.supply);
        if (sold === 0) expect(price).toBeNull();
        for (const [i, { units, payment }] of awards.entries()) {
          const said = sale.demands[i] as Demand;
          expect(units).toBeLessThanOrEqual(said.length);
          expect(payment).toBeLessThanOrEqual(worthOf(said, units));
          expect(payment).toBeGreaterThanOrEqual(0);
          if (units === 0) expect(payment).toBe(0);
        }
      }),
    );
  });

  test("leaves no unit over that somebody would have taken", async () => {
    await fc.assert(
      fc.property(sales, (given) => {
        const sale = { ...given, reserve: 1 };
        const wanted = sale.demands.flat().length;
        expect(unitsOf(rule, sale).reduce((a, b) => a + b, 0)).toBe(Math.min(wanted, sale.supply));
      }),
    );
  });
});

test.each(["pay_as_bid", "uniform_price", "vcg"] as const)(
  "%s makes the most of honest bids",
  async (rule) => {
    await fc.assert(
      fc.property(sales, (given) => {
        const sale = { ...given, reserve: 1 };
        expect(efficiency(sale.demands, unitsOf(rule, sale), sale.supply)).toBe(1);
      }),
    );
  },
);

test("the optimum is the best of all ways to share, found by trying them", async () => {
  const best = (demands: readonly Demand[], supply: number): number => {
    const [first, ...rest] = demands;
    if (first === undefined) return 0;
    return Math.max(
      ...Array.from(
        { length: Math.min(first.length, supply) + 1 },
        (_, units) => worthOf(first, units) + best(rest, supply - units),
      ),
    );
  };
  await fc.assert(
    fc.property(fc.array(demand(4), { maxLength: 4 }), fc.nat(6), (demands, supply) => {
      expect(optimalWelfare(demands, supply)).toBe(best(demands, supply));
    }),
  );
});

/** A bidder's gain from making this report instead of its true demand, which is the one in `sale`. */
function gainFromReport(mechanism: Mechanism, sale: Sale, bidder: number, report: Demand): number {
  const surplusWith = (demands: readonly Demand[]): number => {
    const { units, payment } = mechanism({ ...sale, demands }).awards[bidder] ?? { units: 0, payment: 0 };
    return worthOf(sale.demands[bidder] ?? [], units) - payment;
  };
  return (
    surplusWith(sale.demands.map((demand, i) => (i === bidder ? report : demand))) - surplusWith(sale.demands)
  );
}

describe("who lies", () => {
  test("gains nothing under vcg, whatever it and the others say", async () => {
    await fc.assert(
      fc.property(sales, demand(6), (sale, report) => {
        expect(gainFromReport(SEALED_RULES.vcg, sale, 0, report)).toBeLessThanOrEqual(0);
      }),
      { numRuns: 2_000 },
    );
  });

  test("gains nothing under vcg on a whole grid of reports", () => {
    const sale = {
      supply: 3,
      reserve: 2,
      demands: [
        [9, 7, 3],
        [8, 6],
        [5, 5, 1],
      ],
    };
    for (let a = 1; a <= 12; a++)
      for (let b = 1; b <= a; b++)
        for (let c = 1; c <= b; c++)
          expect(gainFromReport(SEALED_RULES.vcg, sale, 0, [a, b, c])).toBeLessThanOrEqual(0);
  });

  test("gains under pay_as_bid by bidding less, under uniform_price by wanting less", () => {
    const sale = {
      supply: 3,
      reserve: 1,
      demands: [
        [9, 7, 3],
        [8, 2],
      ],
    };
    expect(gainFromReport(SEALED_RULES.pay_as_bid, sale, 0, [4, 4, 3])).toBe(8);
    // Wins two units at 2 either way; the price falls from 3 to 2 when its own third bid is not the one rejected.
    expect(gainFromReport(SEALED_RULES.uniform_price, sale, 0, [9, 7])).toBe(2);
  });

  test("gains nothing under uniform_price when everybody wants one unit only", async () => {
    const single = fc.array(demand(1), { minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(single, fc.nat(4), demand(1), (demands, supply, report) => {
        const sale = { supply, reserve: 1, demands };
        expect(gainFromReport(SEALED_RULES.uniform_price, sale, 0, report)).toBeLessThanOrEqual(0);
      }),
    );
  });
});

describe("one unit under vcg is Vickrey's auction", () => {
  const paid = (demands: readonly Demand[], reserve: number) =>
    SEALED_RULES.vcg({ supply: 1, reserve, demands }).awards;

  test.each([
    { demands: [[5], [9], [7]], reserve: 1, winner: 1, payment: 7 },
    { demands: [[5], [9], [7]], reserve: 8, winner: 1, payment: 8 },
    { demands: [[6]], reserve: 4, winner: 0, payment: 4 },
    { demands: [[7], [7]], reserve: 1, winner: 0, payment: 7 },
  ])("$demands, reserve $reserve: bidder $winner pays $payment", ({ demands, reserve, winner, payment }) => {
    expect(paid(demands, reserve)[winner]).toEqual({ units: 1, payment });
  });

  test("nobody wins below the reserve", () => {
    expect(paid([[3], [2]], 4).every(({ units }) => units === 0)).toBe(true);
  });
});

test("free rules: an equal share leaves to others what is not wanted, the first one leaves what it does not want", () => {
  const sale = { supply: 7, reserve: 9, demands: [[1], [5, 5, 5, 5], [9, 9, 9, 9]] };
  expect(unitsOf("equal_share", sale)).toEqual([1, 3, 3]);
  expect(unitsOf("first_come", sale)).toEqual([1, 4, 2]);
  expect(revenue(SEALED_RULES.first_come(sale).awards)).toBe(0);
  expect(welfare(sale.demands, [1, 4, 2])).toBe(39);
});

test("Jain's index: 1 for equal shares, 1/n when one has everything", () => {
  expect(jainIndex([4, 4, 4])).toBe(1);
  expect(jainIndex([9, 0, 0])).toBeCloseTo(1 / 3, 12);
  expect(jainIndex([0, 0])).toBe(1);
});

test("what comes from outside is a demand or is not one, and counts as far as the money goes", () => {
  expect([[], [3, 3, 1]].every((value) => isDemand(value, 3))).toBe(true);
  expect([[1, 2], [0], [1.5], ["3"], [2, 2, 2, 2], null, "ab"].some((value) => isDemand(value, 3))).toBe(
    false,
  );
  expect(affordable([5, 4, 3], 9)).toEqual([5, 4]);
  expect(affordable([5, 4, 3], 12)).toEqual([5, 4, 3]);
});
