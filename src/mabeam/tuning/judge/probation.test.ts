import { expect, test } from "vitest";
import { caseOf, firstVerdict, windowsOf } from "../testkit/index.ts";
import { judgeHoldback } from "./holdback.ts";
import { judgeProbation } from "./probation.ts";

const OVERLOAD = { ms: 500, bad: 30 };

test.each([
  ["passes after six settled rounds", 100, 80, "tried", { verdict: "harmless", rounds: 8 }],
  ["takes twice as many without a trial", 100, 80, "untried", { verdict: "harmless", rounds: 14 }],
  [
    "suspects failures at once, however fast they are",
    100,
    { ms: 20, bad: 10 },
    "tried",
    { verdict: "suspect", rounds: 1 },
  ],
  ["suspects a slower cluster", 100, 120, "tried", { verdict: "suspect" }],
  [
    "names the node that does worse",
    100,
    [100, 100, 300, 100, 100],
    "tried",
    { verdict: "suspect", suspects: [2] },
  ],
  ["suspects a broken constraint", 100, { ms: 80, stale: 0.3 }, "tried", { verdict: "suspect" }],
  ["suspects requests that do not end", 100, { ms: 50, ended: 50 }, "tried", { verdict: "suspect" }],
  ["lets a repair cost some latency", { ms: 20, bad: 20 }, 100, "tried", { verdict: "harmless" }],
  [
    "lets the search go on after a partial repair",
    OVERLOAD,
    { ms: 300, bad: 8 },
    "tried",
    { verdict: "harmless", rounds: 4 },
  ],
  [
    "suspects a repair that has only made the cluster slower",
    OVERLOAD,
    { ...OVERLOAD, ms: 800 },
    "tried",
    { verdict: "suspect" },
  ],
  [
    "does not hold harm that is still arriving against values that all nodes have tried",
    100,
    OVERLOAD,
    "tried_on_all",
    { verdict: "harmless" },
  ],
  ["cannot pass an untried change without a past", { ended: 0 }, 100, "untried", { verdict: "suspect" }],
])("a probation %s", (_what, before, level, provenance, expected) => {
  expect(
    firstVerdict((rounds) =>
      judgeProbation(
        caseOf(before, rounds, () => [level]),
        provenance,
      ),
    ),
  ).toMatchObject(expected);
});

test.each([
  ["blames the change if the old values are faster", 300, [100, 300], { verdict: "harmful" }],
  [
    "blames it if they meet an SLO, although they are slower",
    { ms: 20, bad: 10 },
    [100, { ms: 20, bad: 10 }],
    { verdict: "harmful", finding: { kind: "slo" } },
  ],
  [
    "blames it if the other nodes recover",
    300,
    [400, 200],
    { verdict: "harmful", finding: { kind: "spillover" } },
  ],
  [
    "blames it if the only node that failed is cured",
    [{ ms: 20, bad: 8 }, 20, 20, 20, 20],
    [100, 20],
    { verdict: "harmful", finding: { kind: "slo", old: 0, next: 0.2 } },
  ],
  ["clears it if all nodes have stopped failing", { ms: 100, bad: 8 }, [100, 100], { verdict: "harmless" }],
  ["clears it if the old values are as slow", 300, [300, 300], { verdict: "harmless" }],
  ["clears it if they are slower", 300, [400, 300], { verdict: "harmless" }],
  [
    "does not call it harmless while an SLO is missed with both",
    OVERLOAD,
    [OVERLOAD, OVERLOAD],
    { verdict: "not_sure" },
  ],
])("a holdback %s", (_what, before, levels, expected) => {
  expect(firstVerdict((rounds) => judgeHoldback(caseOf(before, rounds, () => levels)))).toMatchObject(
    expected,
  );
});

test("a probation suspects a gain that does not show, and learns the delay of one that fades", () => {
  const judged = (course) =>
    firstVerdict((rounds) => judgeProbation(caseOf(100, rounds, course), "tried", 1));
  expect(judged(() => [100]).verdict).toBe("suspect");
  expect(judged((at) => [at < 6 ? 35 : 85])).toMatchObject({ verdict: "harmless", settleUs: 2_900_000 });
});

test("a holdback judges an SLO that only one node counts by the whole cluster", () => {
  const given = caseOf([{ ms: 100, bad: 30 }, 100, 100, 100, 100], 4, () => [
    [{ ms: 100, bad: 15 }, 100],
    100,
  ]);
  const onFirst = (readings) => readings.map((one) => (one.node === 0 ? one : { ...one, outcomes: {} }));
  const during = given.during.map(({ trial, control }) => ({
    trial: onFirst(trial),
    control: onFirst(control),
  }));
  expect(judgeHoldback({ ...given, before: onFirst(given.before), during }).verdict).toBe("harmful");
});

test.each([
  ["a little slower", 360, 30, "not_sure"],
  ["far slower", 900, 30, "not_sure"],
  ["a little slower", 360, 0, "harmless"],
  ["far slower", 900, 0, "harmless"],
])(
  "if the old values are %s (%i ms) and %i of 40 requests fail with both, a holdback says %s",
  (_what, ms, bad, expected) => {
    const changed = { ms: 300, bad };
    const { verdict } = firstVerdict((rounds) =>
      judgeHoldback(caseOf(changed, rounds, () => [{ ms, bad }, changed])),
    );
    expect(verdict).toBe(expected);
  },
);

test("a probation does not pass while an SLO is just over its budget", () => {
  const levels = [{ ms: 80, bad: 1 }, { ms: 80, bad: 1 }, { ms: 80, bad: 1 }, 80, 80];
  const given = (rounds) => caseOf(levels.with(0, 80), rounds, () => [levels]);
  expect(firstVerdict((rounds) => judgeProbation(given(rounds), "tried"))).toMatchObject({
    verdict: "suspect",
    rounds: 13,
  });
});

test.each([
  ["suspects a miss that its short past cannot prove", [1, 1, 1, 1, 1], { verdict: "suspect", rounds: 2 }],
  [
    "goes on while new bad events are just within the budget",
    [1, 1, 0, 0, 0],
    { verdict: "harmless", rounds: 30 },
  ],
])("a probation %s", (_what, counts, expected) => {
  const course = () => [counts.map((bad) => ({ ms: 80, bad }))];
  const judgeAt = (rounds) =>
    judgeProbation(caseOf(100, rounds, course, { before: windowsOf(1, 100) }), "tried");
  expect(firstVerdict(judgeAt)).toMatchObject(expected);
});

test.each([
  [3_000, "harmful"],
  [1_000, "harmless"],
])("the last look of a holdback, at one window of %i ms, is %s", (ms, verdict) => {
  const course = (at) => [100, at === 6 ? [ms, ms, 100] : 100];
  expect(judgeHoldback(caseOf(100, 12, course, { roundsLeft: 0 })).verdict).toBe(verdict);
});

/** The share of stale reads swings so widely that a small difference cannot be proved. */
const swinging = (at, stale) =>
  [0, 1, 2, 3, 4].map((node) => ({ ms: 80, stale: stale + ((at + node) % 2 === 0 ? 0.06 : -0.06) }));

test.each([
  [0.11, { verdict: "suspect", rounds: 30 }],
  [0.095, { verdict: "harmless", rounds: 30 }],
  [0.067, { verdict: "harmless", rounds: 8 }],
])("a probation judges a noisy share of %f by its level, against a limit of 0.1", (stale, expected) => {
  const before = windowsOf(2, 100).map((one, at) => ({
    ...one,
    values: { ...one.values, stale: at < 5 ? 0.12 : 0.01 },
  }));
  const course = (at) => [swinging(at, stale)];
  expect(
    firstVerdict((rounds) => judgeProbation(caseOf(100, rounds, course, { before }), "tried")),
  ).toMatchObject(expected);
});

test.each([
  [0.105, 0.09, { verdict: "harmful", decidedBy: "stale", rounds: 30 }],
  [0.098, 0.09, { verdict: "harmless", rounds: 30 }],
  [0.115, 0.11, { verdict: "harmless", rounds: 30 }],
  [0.305, 0.3, { verdict: "harmless", rounds: 5 }],
])("a holdback judges a noisy share of %f against %f with the old values", (next, old, expected) => {
  const course = (at) => [swinging(at, old), swinging(at, next)];
  expect(
    firstVerdict((rounds) => judgeHoldback(caseOf({ ms: 80, stale: next }, rounds, course))),
  ).toMatchObject(expected);
});
