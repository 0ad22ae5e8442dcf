// Under any sequence of trader requests, no credit or unit is created, lost or committed twice.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { totalOf } from "../auction/index.ts";
import { type Clearing, carryOut, freeOf, openClearing } from "./clearing.ts";
import { letterIn, type NewOrder } from "./messages.ts";

const SOUND = { now: () => 7, hasDefect: () => false };
const TRADERS = ["a", "b", "c"];
const each = (amount: number) => Object.fromEntries(TRADERS.map((name) => [name, amount]));

const letters = fc.array(
  fc.record({
    trader: fc.constantFrom(...TRADERS),
    cancels: fc.array(fc.integer({ min: 1, max: 30 }), { maxLength: 2 }),
    order: fc.option(
      fc.record({
        side: fc.constantFrom("buy" as const, "sell" as const),
        price: fc.option(fc.integer({ min: 1, max: 20 })),
        units: fc.integer({ min: 1, max: 9 }),
      }),
    ),
  }),
  { maxLength: 40 },
);

const write = (state: Clearing, trader: string, order: NewOrder | null, cancels: readonly number[] = []) =>
  carryOut(SOUND, state, { trader, number: (state.letters[trader] ?? 0) + 1, cancels, order });

test("totals stand, and nobody has promised more than it has", async () => {
  await fc.assert(
    fc.property(letters, (given) => {
      let state = openClearing(each(60), each(5));
      for (const { trader, order, cancels } of given) {
        state = write(state, trader, order, cancels);
        expect([totalOf(state.credits.accounts), totalOf(state.units.accounts)]).toEqual([180, 15]);
        for (const name of TRADERS) {
          const { credits, units } = freeOf(state, name);
          expect(Math.min(credits, units)).toBeGreaterThanOrEqual(0);
        }
      }
      expect(totalOf(state.letters)).toBe(given.length);
    }),
  );
});

test("an order counts as far as its trader's account covers it, and a market order does not wait", () => {
  let state = write(openClearing(each(60), each(5)), "a", { side: "sell", price: 20, units: 9 });
  expect(state.book.asks.map(({ units }) => units)).toEqual([5]);
  state = write(state, "b", { side: "buy", price: null, units: 2 });
  expect(state.tape.map(({ units, price, buyer }) => [units, price, buyer])).toEqual([[2, 20, "b"]]);
  state = write(state, "b", { side: "buy", price: null, units: 9 });
  expect([state.credits.accounts["b"], state.book.bids]).toEqual([20, []]);
});

test("what is no letter is not read", () => {
  const letter = { trader: "a", number: 1, cancels: [], order: { side: "buy", price: 3, units: 1 } };
  const order = (more: object) => ["letter", { ...letter, order: { ...letter.order, ...more } }];
  expect(letterIn(["letter", letter])).toBe(letter);
  const wrong = [
    order({ units: 0 }),
    order({ price: 1.5 }),
    order({ side: "give" }),
    ["letter", null],
    "letter",
  ];
  expect(wrong.map((message) => letterIn(message))).toEqual(wrong.map(() => undefined));
});
