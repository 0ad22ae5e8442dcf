import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type AlertBook, EMPTY_BOOK, judge, silenced } from "./book.ts";
import { type AlertRule, checkRules } from "./rule.ts";
import { keyOf, type Watch } from "./watch.ts";

const SLOW: AlertRule = {
  id: "slow",
  title: "answers",
  metric: "shop.answer_ms",
  measure: "p99",
  unit: "ms",
  over: "each",
  windowUs: 10,
  when: "above",
  threshold: 100,
  forUs: 2,
  slackPercent: 10,
};

type Step = Readonly<Record<string, number | null>>;

/** The alert state after each step. A step, one per microsecond, gives each subject's value; an omitted subject is gone. */
function play(rule: AlertRule, steps: readonly Step[], first = EMPTY_BOOK): readonly AlertBook[] {
  let [book, watches]: [AlertBook, readonly Watch[]] = [first, []];
  return steps.map((step, i) => {
    const looked = Object.entries(step).map(([subject, value]): Watch => {
      const sinceUs = watches.find((watch) => watch.subject === subject)?.sinceUs ?? null;
      return { rule: rule.id, subject, value, sinceUs, past: [] };
    });
    ({ book, watches } = judge([rule], book, looked, i + 1));
    return book;
  });
}

const openIn = (books: readonly AlertBook[]) => books.map(({ open }) => open.map(({ subject }) => subject));

describe("an alert", () => {
  test("is raised after the trouble has lasted, once, and kept while it lasts", () => {
    const books = play(
      SLOW,
      [99, 101, 101, 150, 101, 101].map((a) => ({ a })),
    );
    expect(openIn(books)).toEqual([[], [], [], ["a"], ["a"], ["a"]]);
    expect(books.at(-1)).toMatchObject({ raised: 1, resolved: 0 });
    expect(books.at(-1)?.open[0]).toMatchObject({ sinceUs: 2, raisedUs: 4, value: 150, threshold: 100 });
  });

  test("closes only when the value has come back further than it went", () => {
    const books = play(
      SLOW,
      [110, 110, 110, 95, 91, 90, 95].map((a) => ({ a })),
    );
    expect(openIn(books)).toEqual([[], [], ["a"], ["a"], ["a"], [], []]);
    expect(books.at(-1)?.lately[0]).toMatchObject({ raisedUs: 3, resolvedUs: 6 });
  });

  test("stays open without a value, and closes when its subject is gone", () => {
    const books = play(SLOW, [{ a: 110 }, { a: 110 }, { a: 110 }, { a: null }, { a: null }, {}]);
    expect(openIn(books)).toEqual([[], [], ["a"], ["a"], ["a"], []]);
  });

  test("below: too little is trouble as well", () => {
    const books = play(
      { ...SLOW, when: "below", forUs: 0 },
      [100, 99, 105, 110].map((a) => ({ a })),
    );
    expect(openIn(books)).toEqual([[], ["a"], ["a"], []]);
  });

  test("is held back by a silence, and told when that is over", () => {
    const quiet = silenced(EMPTY_BOOK, { rule: "slow", subject: "a", untilUs: 5 });
    const books = play(SLOW, new Array<Step>(6).fill({ a: 200, b: 200 }), quiet);
    expect(openIn(books)).toEqual([[], [], ["b"], ["b"], ["b", "a"], ["b", "a"]]);
  });

  test("a silence neither closes nor repeats what is open", () => {
    const [, , open] = play(SLOW, new Array<Step>(3).fill({ a: 200 }));
    const quiet = silenced(open as AlertBook, { rule: "slow", subject: "a", untilUs: 99 });
    const books = play(SLOW, [{ a: 200 }, { a: 200 }], quiet);
    expect(books.map(({ raised, open: now }) => [raised, now.length])).toEqual([
      [1, 1],
      [1, 1],
    ]);
  });
});

test("whatever the values: one open alert for each subject, none lost, none too early", async () => {
  const value = fc.option(fc.integer({ min: 60, max: 140 }), { nil: null });
  const step = fc.dictionary(fc.constantFrom("a", "b", "c"), value);
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), fc.integer({ min: 0, max: 4 }), (steps, forUs) => {
      for (const { open, raised, resolved } of play({ ...SLOW, forUs }, steps)) {
        expect(new Set(open.map(keyOf)).size).toBe(open.length);
        expect(raised).toBe(resolved + open.length);
        for (const alert of open) {
          expect(alert.raisedUs - alert.sinceUs).toBeGreaterThanOrEqual(forUs);
          const seen = steps.slice(alert.sinceUs - 1, alert.raisedUs).map((one) => one[alert.subject]);
          expect(seen.every((one) => one === null || (one ?? 0) > SLOW.threshold)).toBe(true);
        }
      }
    }),
  );
});

test("rules that could never work are refused", () => {
  expect(() => checkRules([SLOW, SLOW])).toThrow("two alert rules");
  expect(() => checkRules([{ ...SLOW, windowUs: 0 }])).toThrow("window");
  expect(() => checkRules([{ ...SLOW, threshold: Number.NaN }])).toThrow("threshold");
  expect(() => checkRules([{ ...SLOW, slackPercent: 100 }])).toThrow("slack");
});
