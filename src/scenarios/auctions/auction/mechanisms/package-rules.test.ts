// Package auctions: the winners match a brute-force search, truthful bidding is best, and hourly auctions expose bidders.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { hourByHour, isPackageBid, type PackageBid, worthOfHours } from "../package.ts";
import { optimalWelfare, welfare } from "../properties.ts";
import { PACKAGE_RULES } from "../rule-names.ts";
import { bestAllocation, sellPackages } from "./package-rules.ts";

/** A bid for two to four consecutive hours in one to three alternative slots, with a value for each slot. */
const bid: fc.Arbitrary<PackageBid> = fc
  .record({
    needs: fc.integer({ min: 2, max: 4 }),
    first: fc.nat(2),
    credits: fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 3 }),
  })
  .map(({ needs, first, credits }) =>
    credits.map((worth, i) => ({ hours: ((1 << needs) - 1) << (first + i), credits: worth })),
  );
const bids = fc.array(bid, { minLength: 1, maxLength: 5 });

/** The maximum total value, by brute force over all choices of packages. */
function mostByTrying([first, ...rest]: readonly PackageBid[], taken = 0): number {
  if (first === undefined) return 0;
  const without = mostByTrying(rest, taken);
  const choices = first
    .filter(({ hours }) => (hours & taken) === 0)
    .map(({ hours, credits }) => credits + mostByTrying(rest, taken | hours));
  return Math.max(without, ...choices);
}

test("the winners make the most that any choice of packages makes", async () => {
  await fc.assert(
    fc.property(bids, (given) => {
      const { worth, won } = bestAllocation(given);
      expect(worth).toBe(mostByTrying(given));
      expect(welfare(given, won)).toBe(worth);
      expect(optimalWelfare(given, 8)).toBe(worth);
    }),
  );
});

test.each(PACKAGE_RULES)(
  "%s sells no hour twice, and nobody pays more than it has bid for what it gets",
  async (rule) => {
    await fc.assert(
      fc.property(bids, (wishes) => {
        const given = rule === "together" ? wishes : wishes.map(hourByHour);
        let taken = 0;
        for (const [i, { units, payment }] of sellPackages(rule, given).entries()) {
          expect(taken & units).toBe(0);
          taken |= units;
          expect(payment).toBeGreaterThanOrEqual(0);
          expect(payment).toBeLessThanOrEqual(worthOfHours(given[i] ?? [], units));
        }
      }),
    );
  },
);

test("together, nobody gains by saying anything but the truth", async () => {
  await fc.assert(
    fc.property(bids, bid, ([truth = [], ...others], lie) => {
      const gain = (said: PackageBid) => {
        const { units, payment } = sellPackages("together", [said, ...others])[0] ?? { units: 0, payment: 0 };
        return worthOfHours(truth, units) - payment;
      };
      expect(gain(lie)).toBeLessThanOrEqual(gain(truth));
    }),
    { numRuns: 1_000 },
  );
});

describe("three hours for one, against two agents that need two each", () => {
  const wishes: readonly PackageBid[] = [
    [{ hours: 0b0111, credits: 60 }],
    [{ hours: 0b0011, credits: 50 }],
    [{ hours: 0b1100, credits: 30 }],
  ];

  test("together: the two win, and each pays what the one loses because of it", () => {
    expect(sellPackages("together", wishes)).toEqual([
      { units: 0, payment: 0 },
      { units: 0b0011, payment: 30 },
      { units: 0b1100, payment: 10 },
    ]);
  });

  test("hour by hour: who gets one hour of three has paid for nothing", () => {
    const [first, , third] = sellPackages("hour_by_hour", wishes.map(hourByHour));
    expect(first).toEqual({ units: 0b0100, payment: 15 });
    expect(worthOfHours(wishes[0] ?? [], first?.units ?? 0)).toBe(0);
    expect(worthOfHours(wishes[2] ?? [], third?.units ?? 0)).toBe(0);
  });
});

test("what comes from outside is a bid for packages or is not one", () => {
  expect([[], [{ hours: 3, credits: 9 }]].every(isPackageBid)).toBe(true);
  const wrong = [
    [3],
    [null],
    [{ hours: 0, credits: 1 }],
    [{ hours: 256, credits: 1 }],
    [{ hours: 1, credits: 0.5 }],
    "ab",
  ];
  expect(wrong.some(isPackageBid)).toBe(false);
});
