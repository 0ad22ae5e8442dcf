// The order book keeps price-time priority and is never crossed.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { cancel, EMPTY_BOOK, enter, hasPriority, match, type Order, type OrderBook } from "./order-book.ts";

const order = (id: number, trader: string, side: Order["side"], price: number, units: number): Order => ({
  id,
  trader,
  side,
  price,
  units,
});

/** Matches the order and enters the remainder into the book, as an exchange does. */
function place(before: OrderBook, given: Order): OrderBook {
  const { rest, book } = match(before, given);
  return rest === 0 ? book : enter(book, { ...given, units: rest });
}

const orders = fc.array(
  fc.record({
    trader: fc.constantFrom("a", "b", "c"),
    side: fc.constantFrom("buy" as const, "sell" as const),
    price: fc.integer({ min: 1, max: 8 }),
    units: fc.integer({ min: 1, max: 5 }),
  }),
  { maxLength: 40 },
);

/** A naive reference: matches one unit at a time against the crossing order with the highest priority. */
function naiveUnits(waiting: readonly Order[], given: Order): Map<number, number> {
  const served = new Map<number, number>();
  const left = new Map(waiting.map(({ id, units }) => [id, units]));
  for (let i = 0; i < given.units; i++) {
    const best = waiting
      .filter((one) => one.side !== given.side && one.trader !== given.trader && (left.get(one.id) ?? 0) > 0)
      .filter(({ price }) => (given.side === "buy" ? price <= given.price : price >= given.price))
      .reduce<Order | undefined>((a, b) => (a === undefined || hasPriority(b, a) ? b : a), undefined);
    if (best === undefined) break;
    left.set(best.id, (left.get(best.id) ?? 0) - 1);
    served.set(best.id, (served.get(best.id) ?? 0) + 1);
  }
  return served;
}

test("whatever comes: served are the same orders, with as much, as by the rule taken literally, and the book is not crossed", async () => {
  await fc.assert(
    fc.property(orders, (given) => {
      let book = EMPTY_BOOK;
      for (const [i, one] of given.entries()) {
        const next = { id: i + 1, ...one };
        const { fills, rest } = match(book, next);
        const served = new Map(fills.map(({ waiting, units }) => [waiting.id, units]));
        expect(served).toEqual(naiveUnits([...book.bids, ...book.asks], next));
        expect(fills.reduce((sum, { units }) => sum + units, rest)).toBe(next.units);
        book = place(book, next);
        const [bid, ask] = [book.bids[0]?.price ?? 0, book.asks[0]?.price ?? 9];
        expect(bid).toBeLessThan(ask);
        for (const queue of [book.bids, book.asks])
          for (const [at, later] of queue.entries())
            if (at > 0) expect(hasPriority(queue[at - 1] as Order, later)).toBe(true);
      }
    }),
  );
});

describe("an order", () => {
  const book = [order(1, "a", "sell", 5, 2), order(2, "b", "sell", 4, 1), order(3, "c", "sell", 5, 2)].reduce(
    place,
    EMPTY_BOOK,
  );

  test("takes the best price first and the first come at one price, each at its own price; the rest of the last one waits", () => {
    const { fills, rest, book: after } = match(book, order(4, "d", "buy", 6, 4));
    expect(fills.map(({ waiting, units }) => [waiting.id, waiting.price, units])).toEqual([
      [2, 4, 1],
      [1, 5, 2],
      [3, 5, 1],
    ]);
    expect(rest).toBe(0);
    expect(after.asks).toEqual([order(3, "c", "sell", 5, 1)]);
  });

  test("does not trade with an order of its own trader, which is withdrawn", () => {
    const { fills, book: after } = match(book, order(4, "b", "buy", 5, 1));
    expect(fills.map(({ waiting }) => waiting.id)).toEqual([1]);
    expect(after.asks.map(({ id }) => id)).toEqual([1, 3]);
  });

  test("is cancelled by its own trader only", () => {
    expect(cancel(book, "b", 1)).toBe(book);
    expect(cancel(book, "a", 1).asks.map(({ id }) => id)).toEqual([2, 3]);
  });
});
