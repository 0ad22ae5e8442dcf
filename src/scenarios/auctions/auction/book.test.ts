// Under any sequence of postings, money is conserved and never moved twice.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { TREASURY, transfersOf } from "./allowance.ts";
import { openBook, post, totalOf } from "./book.ts";

const ACCOUNTS = { treasury: 100, a: 20, b: 20 };

const account = fc.constantFrom("treasury", "a", "b", "nobody");
const posting = fc.record({
  id: fc.integer({ min: 1, max: 12 }),
  transfers: fc.array(fc.record({ from: account, to: account, amount: fc.integer({ min: -2, max: 60 }) }), {
    maxLength: 4,
  }),
});

test("whatever is sent, in whatever order and however often: the total stands, nobody is overdrawn, ids are booked once", async () => {
  await fc.assert(
    fc.property(fc.array(posting, { maxLength: 30 }), (postings) => {
      let book = openBook(ACCOUNTS);
      const booked = new Set<number>();
      for (const one of postings) {
        const result = post(book, one);
        if (!result.ok) continue;
        expect(booked.has(one.id)).toBe(false);
        booked.add(one.id);
        book = result.value;
        expect(totalOf(book.accounts)).toBe(140);
        expect(Math.min(...Object.values(book.accounts))).toBeGreaterThanOrEqual(0);
      }
    }),
  );
});

test("a posting that is refused moves nothing, and may be sent again put right", () => {
  const book = openBook(ACCOUNTS);
  const transfer = { from: "a", to: "b", amount: 21 };
  expect(post(book, { id: 1, transfers: [transfer] })).toEqual({ ok: false, error: "overdrawn" });
  const right = post(book, { id: 1, transfers: [{ ...transfer, amount: 20 }] });
  expect(right.ok && right.value.accounts).toEqual({ treasury: 100, a: 0, b: 40 });
});

test("an allowance for everybody as long as the treasury has it, then what there is, in equal parts", () => {
  const given = (treasury: number) =>
    transfersOf({ [TREASURY]: treasury, a: 5, b: 5 }, [{ agent: "a", credits: 3 }], 10).map(
      ({ to, amount }) => `${to} ${amount}`,
    );
  expect(given(50)).toEqual(["treasury 3", "a 10", "b 10"]);
  expect(given(8)).toEqual(["treasury 3", "a 5", "b 5"]);
  expect(given(0)).toEqual(["treasury 3", "a 1", "b 1"]);
});
