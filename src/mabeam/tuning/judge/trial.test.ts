import { expect, test } from "vitest";
import { ANSWERED, caseOf, firstVerdict, roundsOf, STUDY } from "../testkit/index.ts";
import { judgeAftermath } from "./aftermath.ts";
import { isCure, judgeWide } from "./rescue.ts";
import { judgeTrial } from "./trial.ts";

const TAIL = { ms: 240, slow: 4, longestMs: 2_000 };
const OVERLOAD = { ms: 500, bad: 30 };
const slo = (isElsewhere) => ({ finding: { kind: "slo", isElsewhere } });

test.each([
  ["a gain wins after three settled rounds", 100, () => [80, 100], { verdict: "better", rounds: 5 }],
  ["a loss loses", 100, () => [125, 100], { verdict: "worse" }],
  ["twice the latency is harm", 100, () => [300, 100], { verdict: "harmful", rounds: 5 }],
  ["no difference is no gain", 100, () => [100, 100], { verdict: "no_gain" }],
  [
    "a node that was slow before is compared with itself",
    [500, 100, 100, 100, 100],
    () => [[500, 100], 100],
    { verdict: "no_gain" },
  ],
  [
    "a control node that gets slow makes no winner",
    100,
    () => [100, [100, 100, 900]],
    { verdict: "no_gain" },
  ],
  [
    "fast failures end it in their first window",
    100,
    () => [{ ms: 20, bad: 20 }, 100],
    { verdict: "harmful", rounds: 1, ...slo(false) },
  ],
  [
    "failures that begin late end it too",
    100,
    (at) => [{ ms: 100, bad: at < 3 ? 0 : 8 }, 100],
    { verdict: "harmful", rounds: 4 },
  ],
  [
    "failures on the other nodes end it",
    100,
    () => [50, { ms: 150, bad: 10 }],
    { isProvisional: true, rounds: 1, ...slo(true) },
  ],
  [
    "a broken constraint is harm",
    100,
    () => [{ ms: 50, stale: 0.3 }, 100],
    { verdict: "harmful", decidedBy: "stale" },
  ],
  [
    "a repaired constraint wins, although it is slower",
    { ms: 100, stale: 0.3 },
    () => [130, { ms: 100, stale: 0.3 }],
    { verdict: "better", decidedBy: "stale" },
  ],
  [
    "a repaired SLO wins at once",
    OVERLOAD,
    () => [600, OVERLOAD],
    { verdict: "better", rounds: 2, ...slo(false) },
  ],
  [
    "requests that do not end are harm",
    100,
    () => [{ ms: 50, ended: 50 }, 100],
    { verdict: "harmful", finding: { kind: "unfinished" } },
  ],
  [
    "no answers at all are harm",
    100,
    () => [{ ended: 0 }, 100],
    { verdict: "harmful", finding: { share: 1 } },
  ],
  [
    "slow requests that end later than before count",
    TAIL,
    (at) => [at < 11 ? 20 : { ms: 500, slow: 4, longestMs: 5_000 }, TAIL],
    { verdict: "harmful" },
  ],
  ["slow requests that are gone are waited for", TAIL, () => [20, TAIL], { verdict: "better", rounds: 22 }],
  [
    "slow requests that got faster are not",
    TAIL,
    () => [{ ms: 60, slow: 4, longestMs: 400 }, TAIL],
    { verdict: "better", rounds: 5 },
  ],
  [
    "a warm-up is left out, and learnt",
    100,
    (at) => [Math.max(70, 250 - 25 * at), 100],
    { verdict: "better", settleUs: 3_400_000 },
  ],
  [
    "a gain at the cost of the other nodes waits for the time after",
    100,
    () => [90, 130],
    { isProvisional: true, finding: { kind: "spillover" } },
  ],
])("%s", (_what, before, course, expected) => {
  expect(firstVerdict((rounds) => judgeTrial(caseOf(before, rounds, course), true))).toMatchObject(expected);
});

/** All nodes are twice as slow in the first two seconds, under this load. The candidate is a little slower than that. */
const slowAtFirst = (offered) => (at) =>
  at < 4 ? [260, 200].map((ms) => ({ ms, offered, ended: offered })) : [130, 100];

test.each([
  ["under a higher load leave the verdict to the candidate's own nodes", 100, "no_gain", undefined],
  ["under the same load are put down to the candidate", 80, "harmful", "spillover"],
])("other nodes that get slow %s", (_what, offered, ...expected) => {
  const { verdict, finding } = firstVerdict((rounds) =>
    judgeTrial(caseOf(100, rounds, slowAtFirst(offered)), false),
  );
  expect([verdict, finding?.kind]).toEqual(expected);
});

test("other nodes that stay slow under a higher load end an undecided trial after six settled rounds", () => {
  // The candidate's effect is too noisy for a verdict of its own.
  const loaded = (ms) => ({ ms, offered: 100, ended: 100 });
  const course = (at) => [(at % 2 === 0 ? [130, 290] : [290, 130]).map(loaded), loaded(200)];
  expect(firstVerdict((rounds) => judgeTrial(caseOf(100, rounds, course), false))).toMatchObject({
    rounds: 8,
    verdict: "harmful",
    finding: { kind: "spillover" },
  });
});

test.each([
  [100, 200],
  [30, 160],
])("a higher load does not let a candidate at %i ms win while the other nodes stay at %i ms", (...levels) => {
  const course = () => levels.map((ms) => ({ ms, offered: 100, ended: 100 }));
  expect(firstVerdict((rounds) => judgeTrial(caseOf(100, rounds, course), true))).toMatchObject({
    isProvisional: true,
    finding: { kind: "spillover" },
  });
});

test.each([
  ["beyond a constraint", (at) => [{ ms: 50, stale: at % 4 === 2 ? 0.9 : 0 }, 100]],
  [
    "over an error budget",
    (at) => [
      [
        { ms: 50, bad: 1 },
        { ms: 50, bad: Number(at === 0) },
      ],
      [{ ms: 100, bad: Number(at < 4) }, 100, 100],
    ],
  ],
])("a faster candidate does not win while it is further %s, however uncertain that is", (_what, course) => {
  expect(judgeTrial(caseOf(100, 5, course), true).verdict).toBeNull();
});

// The margin to a budget is not asked for while the other nodes miss it too, so only the comparison with them holds this back.
test.each([
  ["wins with as many failures", 1, "better"],
  ["does not win with more failures", 2, null],
])("while all nodes are over an error budget, a faster candidate %s", (_what, bad, verdict) => {
  const failing = { ms: 100, bad: 1 };
  const given = caseOf(failing, 5, () => [{ ms: 50, bad }, failing]);
  expect(judgeTrial(given, true).verdict).toBe(verdict);
});

test.each([
  [
    "the others' failures end with the trial",
    () => [50, { ms: 150, bad: 10 }],
    () => [100, 100],
    { verdict: "harmful" },
  ],
  [
    "the others' failures go on",
    () => [50, { ms: 150, bad: 10 }],
    () => [
      { ms: 150, bad: 10 },
      { ms: 150, bad: 10 },
    ],
    { verdict: "conditions_changed" },
  ],
  [
    "the others' loss ends with the trial",
    () => [90, 130],
    () => [100, 100],
    { verdict: "worse", finding: { kind: "spillover" } },
  ],
  ["the others' loss goes on", () => [90, 130], () => [130, 130], { verdict: "better" }],
  [
    "the others' gain ends with the trial, for the first time",
    () => [100, 70],
    () => [100, 100],
    { verdict: "not_sure", finding: { kind: "spillover" } },
  ],
  [
    "the others' gain ends with the trial again",
    () => [100, 70],
    () => [100, 100],
    { verdict: "better", finding: { kind: "spillover" } },
    { isShared: true },
  ],
  ["its nodes recover at once", () => [150, 100], () => [100, 100], { verdict: "worse", rounds: 2 }],
  [
    "its nodes are slow on the old values too, for a while",
    () => [150, 100],
    (at) => [at < 8 ? 150 : 100, 100],
    { verdict: "not_sure", settleUs: 4_400_000 },
  ],
  [
    "a backlog has grown on its nodes, and stays",
    (at) => [at < 2 ? 120 : 400, 100],
    () => [400, 100],
    { verdict: "harmful" },
  ],
  [
    "a backlog has grown, and drains slowly",
    (at) => [at < 2 ? 120 : 400, 100],
    (at) => [at < 8 ? 400 : 100, 100],
    { verdict: "harmful" },
  ],
  [
    "its nodes stay slow, and all have slowed alike",
    (at) => (at < 2 ? [150, 100] : [228, 152]),
    () => [228, 152],
    { verdict: "conditions_changed" },
    { share: 0.8 },
  ],
  ["its nodes stay slow", () => [150, 100], () => [150, 100], { verdict: "conditions_changed" }],
])("after a lease: %s", (_what, course, later, expected, known = {}) => {
  const { rounds, isProvisional, ...stop } = firstVerdict((count) =>
    judgeTrial(caseOf(100, count, course, known), true),
  );
  expect(isProvisional).toBe(true);
  const judgeAt = (count) =>
    judgeAftermath(caseOf(100, rounds, course, { ...known, stop, after: roundsOf(count, later) }), stop);
  expect(firstVerdict(judgeAt)).toMatchObject(expected);
});

test("fewer completions count as harm only later if fewer requests have arrived too", () => {
  const [hanging, waiting] = [80, 50].map((offered) =>
    firstVerdict((rounds) =>
      judgeTrial(
        caseOf(100, rounds, () => [{ ms: 60, ended: 50, offered }, 100]),
        true,
      ),
    ),
  );
  expect([hanging, waiting]).toMatchObject(
    [6, 10].map((rounds) => ({ rounds, finding: { kind: "unfinished" } })),
  );
});

test("of several candidates, a cure ends the others, and a partial repair waits for one", () => {
  const [cure, partial] = [100, { ms: 300, bad: 8 }].map(
    (level) => (rounds) => caseOf(OVERLOAD, rounds, () => [level, OVERLOAD]),
  );
  expect([isCure(cure(2)), isCure(partial(2))]).toEqual([true, false]);
  expect(judgeWide(partial(2), STUDY, true).verdict).toBe("better");
  expect(firstVerdict((rounds) => judgeWide(partial(rounds), STUDY, false))).toMatchObject({
    verdict: "better",
    rounds: 4,
  });
});

test.each([
  ["wins, although outliers on both sides blur the mean", 500, true],
  ["does not win if its own outliers cost more than it gains", 900, false],
])("a candidate that is faster in the typical window %s", (_what, outlier, wins) => {
  const course = (at) =>
    at % 4 === 2
      ? [
          [outlier, 75],
          [100, 400, 500],
        ]
      : [75, 100];
  const { verdict } = firstVerdict((rounds) => judgeTrial(caseOf(100, rounds, course), false));
  expect(verdict === "better").toBe(wins);
});

test("one of several candidates is not blamed for the backlog of its first window", () => {
  const early = { ms: 300, bad: 10 };
  const course = (at) => (at === 0 ? [OVERLOAD, early] : [100, OVERLOAD]);
  expect(firstVerdict((rounds) => judgeWide(caseOf(early, rounds, course), STUDY, false)).verdict).toBe(
    "better",
  );
});

test.each([
  ["no bad event", 0, 5],
  ["a few bad events within the budget", 2, 9],
])("a gain with %s", (_what, bad, expected) => {
  const course = (at) => [[{ ms: 80, bad: at === 2 ? bad : 0 }, 80], 100];
  const slos = [{ ...ANSWERED, budget: bad > 0 ? 0.009 : 0.002_5 }];
  const judgeAt = (rounds) => judgeTrial(caseOf(100, rounds, course, { slos }), true);
  expect(firstVerdict(judgeAt)).toMatchObject({ verdict: "better", rounds: expected });
});

test.each([
  [0, "conditions_changed"],
  [10, "harmful"],
])(
  "with failures on a node that has just come back, and %i on each other one, a trial is %s",
  (bad, verdict) => {
    const given = caseOf(100, 2, () => [100, [bad, bad, 10].map((count) => ({ ms: 100, bad: count }))]);
    const fields = {
      before: given.before.filter(({ node }) => node !== 4),
      after: roundsOf(2, () => [100, 100]),
    };
    const stop = { verdict: "harmful", finding: { kind: "slo", slo: "answered", isElsewhere: true } };
    expect(judgeAftermath({ ...given, ...fields }, stop).verdict).toBe(verdict);
  },
);

test.each([
  ["gets the time to prove that it repairs a constraint", 0.13, 30],
  ["loses soon if the old values keep the constraint", 0.1, 6],
])("a slower candidate %s", (_what, stale, rounds) => {
  const old = { ms: 100, stale };
  const noisy = (at) => [0, 1].map((node) => ({ ms: 130, stale: (at + node) % 2 === 0 ? 0 : 0.22 }));
  const judgeAt = (count) =>
    judgeTrial(
      caseOf(old, count, (at) => [noisy(at), old]),
      false,
    );
  expect(firstVerdict(judgeAt)).toMatchObject({ verdict: "worse", rounds });
});
