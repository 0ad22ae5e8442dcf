// The headline says who is ahead, whoever that is, and claims nothing that the runs have not shown.

import { expect, test } from "vitest";
import { judgeTuning } from "#analysis/variants/verdict.ts";
import { compareRuns } from "./standings.ts";
import { describePath, describeTrialLosses, describeVerdict, writeHeadline } from "./verdict.ts";

const run = (lost, more = {}) => ({ lost, value: null, breaksConstraint: false, goals: [], ...more });
const standingsOf = (agents, best, untuned) => ({
  unit: "requests",
  agents: typeof agents === "number" ? run(agents) : agents,
  best: typeof best === "object" ? best : run(best, { value: 12 }),
  untuned: typeof untuned === "number" ? run(untuned) : untuned,
});
const MIXED = { isSearched: true, rows: [{ value: 12, works: [true, false] }] };
const SUITED = { isSearched: true, rows: [{ value: 12, works: [true, true] }] };
const UNFINISHED = { value: 5, works: [true, null] };
const BROKEN = { value: 12, breaksConstraint: true };

test.each([
  ["no fixed value suits", 2_438, 4_659, 45_170, MIXED],
  ["no fixed value suits", 100, 400, 45_170, { ...MIXED, rows: [...MIXED.rows, UNFINISHED] }],
  ["agents are ahead", 100, 400, 45_170, { ...MIXED, rows: [UNFINISHED] }],
  ["agents are ahead", 100, 400, 45_170, SUITED],
  ["agents are ahead", 100, 400, 45_170, { ...MIXED, isSearched: false }],
  ["pending", 2_438, null, 45_170, MIXED],
  ["pending", 2_438, 4_659, run(null), MIXED],
  ["fixed is ahead", 7_199, 4_659, 45_170, MIXED],
  ["fixed is enough", 2_729, 117, 7_165, SUITED],
  ["fixed is enough", 2, 0, 0, SUITED],
  ["tie", 4_400, 4_659, 45_170, MIXED],
  ["tie", 40, 0, 45_170, MIXED],
  ["tuning harms", 1_190, 0, 36, SUITED],
  ["tuning harms", 1_190, null, 36, MIXED],
  ["agents break a constraint", run(0, BROKEN), 0, 0, SUITED],
  ["agents keep a constraint", 140, run(0, BROKEN), run(0, BROKEN), MIXED],
  ["pending", 140, null, run(0, BROKEN), MIXED],
  ["fixed is enough", 140, 0, run(0, BROKEN), SUITED],
  ["fixed keeps a constraint", run(0, BROKEN), 900, run(0, BROKEN), MIXED],
])("%s: the agents %j, the best fixed value %j, no tuning %j", (verdict, agents, best, untuned, band) => {
  expect(judgeTuning(standingsOf(agents, best, untuned), band)).toBe(verdict);
});

const DATA = {
  variable: { name: "size", title: "batch size", value: 16 },
  tuner: "built-in",
  intervention: null,
  changedS: null,
};
const tell = (verdict, standings, data = DATA) =>
  describeVerdict(verdict, standings, data, "day").sentences.join(" ").replaceAll("\u00a0", " ");

test.each([
  [
    "no fixed value suits",
    [2_438, 4_659, 45_170],
    "No fixed batch size suits this day. The agents lost 48% fewer requests than the best one.",
  ],
  [
    "fixed is ahead",
    [7_199, 4_659, 45_170],
    "A fixed batch size of 12 is ahead so far. It lost 35% fewer requests than the agents.",
  ],
  [
    "fixed is enough",
    [2_729, 1, 7_165],
    "A fixed batch size of 12 is enough here. It lost 1 request, and the agents 2 729.",
  ],
  [
    "fixed is enough",
    [0, 0, 900],
    "A fixed batch size of 12 is enough here. It lost no requests, and neither did the agents.",
  ],
  [
    "fixed is enough",
    [70, 0, 900],
    "A fixed batch size of 12 is enough here. It lost no requests, but the agents lost 70.",
  ],
  [
    "tie",
    [0, 9, 900],
    "A fixed batch size of 12 does about as well. It lost 9 requests, and the agents lost none.",
  ],
  [
    "pending",
    [0, null, 0],
    "The agents lost no requests, and neither did the run without tuning. Fixed values are being tried…",
  ],
  [
    "tuning harms",
    [1_190, 0, 0],
    "Tuning did harm here. The agents lost 1 190 requests, against none without tuning.",
  ],
])("the headline for “%s”", (verdict, [agents, best, untuned], text) => {
  expect(tell(verdict, standingsOf(agents, best, untuned))).toBe(text);
});

test.each([
  [
    "force",
    "tuning harms",
    [82, 0, 0],
    "You forced the batch size to 32. This run lost 82 requests, against none without tuning.",
  ],
  [
    "propose",
    "agents are ahead",
    [644, 900, 3_877],
    "You proposed 32 for the batch size. This run lost 644 requests, against 3 877 without tuning.",
  ],
  [
    "rollback",
    "pending",
    [9, null, 5],
    "You rolled the batch size back. This run lost 9 requests, against 5 without tuning.",
  ],
  [
    "set_config",
    "agents break a constraint",
    [0, 0, 0],
    "You set the batch size to 32. This run broke a constraint that holds without tuning.",
  ],
  [
    "freeze",
    "tuning harms",
    [900, 0, 0],
    "You froze the batch size. This run lost 900 requests, against none without tuning.",
  ],
])("after a user's %s, the agents get neither credit nor blame", (kind, verdict, totals, text) => {
  const intervention = { kind, variable: DATA.variable, value: 32, by: "user" };
  expect(tell(verdict, standingsOf(...totals), { ...DATA, intervention })).toBe(text);
});

test("a change that no input explains is told without naming the user", () => {
  const intervention = { kind: "set_config", variable: DATA.variable, value: 32, by: "process" };
  expect(tell("agents are ahead", standingsOf(9, 900, 50), { ...DATA, intervention })).toMatch(
    /^A process set the batch size to 32\. This run /,
  );
});

test("a variable that is still frozen is told with its value", () => {
  const frozen = { ...DATA, isFrozen: true, intervention: { kind: "freeze" } };
  expect(tell("pending", standingsOf(9, null, 5), frozen)).toMatch(
    /^The batch size is frozen at 16\. This run /,
  );
});

test("the total of requests is the open run's, unless that has forgotten its first seconds", () => {
  const untuned = run(0, { sent: 303, seconds: [] });
  const sentIn = (ends) =>
    compareRuns(
      { ...DATA, goals: [], seconds: ends.map((atS) => ({ atS, sent: 100, lost: 0 })) },
      { unit: "requests", variables: ["size"], untilS: 3, untuned },
    ).sent;
  expect([sentIn([1, 2, 3]), sentIn([2, 3])]).toEqual([300, 303]);
});

test("where nothing is lost, the headline gives what tuning did to the tuned metric", () => {
  const goals = (level) => [{ id: "p99", name: "p99 latency", unit: "ms", limit: null, level }];
  const standings = standingsOf(run(0, { goals: goals(180) }), 0, run(0, { goals: goals(440) }));
  expect(tell("fixed is enough", standings)).toBe(
    "A fixed batch size of 12 meets the objectives too. The agents' p99 latency is 180 ms, against 440 ms without tuning.",
  );
});

test("harm is told with the losses in the seconds of trials, as far as those are known", () => {
  const seconds = [100, 200, 400, 800, 1_600, 3_200].map((lost, at) => ({ atS: at + 1, lost }));
  const tellTrials = (spans, { sinceS = 0, untuned = 0 } = {}) =>
    describeTrialLosses(
      { liveTrials: { sinceS, spans: spans.map(([fromS, toS]) => ({ fromS, toS })) } },
      standingsOf(run(3_100, { seconds }), null, untuned),
      5,
    )?.replaceAll("\u00a0", " ");
  // Two trials share the second that ends at 2 s, and the last goes on beyond the totals.
  const spans = [
    [1, 2],
    [1.2, 1.4],
    [4.5, null],
  ];
  expect(tellTrials(spans)).toBe(
    "1 800 of the agents' 3 100 lost requests fell in the 2 s in which a value was on trial.",
  );
  expect(tellTrials([[0.5, null]])).toMatch(/^All of .* the 5 s /);
  expect([tellTrials([]), tellTrials(spans, { sinceS: 1 }), tellTrials(spans, { untuned: 3_000 })]).toEqual(
    Array(3).fill(undefined),
  );
});

test("a variable without totals is told by its path", () => {
  const path = [{ value: 2 }, { value: 8 }, { value: 16 }];
  const trials = [8, 16, 16, 32].map((value) => ({ value }));
  expect(describePath({ ...DATA, path, trials }).sentences).toEqual([
    "The batch size went from 2 to 16 in 2 changes.",
    "The agents tried 3 values.",
  ]);
});

test("the agents are judged only on the seconds that the other runs have covered", () => {
  const seconds = [1, 2, 3].map((atS) => ({ atS, sent: 100, lost: 10 * atS }));
  const data = { ...DATA, seconds, goals: [{ id: "cost", breaches: [{ provedUs: 2_500_000 }] }] };
  const untuned = run(0, { seconds: [], goals: [{ id: "cost", isCounted: false }] });
  const agentsAt = (untilS) =>
    compareRuns(data, { unit: "requests", variables: ["size"], untilS, untuned }).agents;
  expect([agentsAt(2), agentsAt(3)]).toMatchObject([
    { lost: 30, breaksConstraint: false },
    { lost: 60, breaksConstraint: true },
  ]);
});

test("there is no verdict before the first request, and none is awaited from runs that have failed", () => {
  const data = { ...DATA, path: [{ value: 16 }], trials: [] };
  const tellFirst = (sent, best, problem) =>
    writeHeadline(data, { ...standingsOf(0, best, 0), sent }, { ...SUITED, problem }, "run").sentences[0];
  expect([tellFirst(90, 0, null), tellFirst(0, 0, null), tellFirst(90, null, "it threw")]).toEqual([
    "A fixed batch size of 12 is enough here.",
    "The batch size is still 16.",
    "The batch size is still 16.",
  ]);
});

test("after a surge, the headline waits for totals that have a whole second of it", () => {
  const data = { ...DATA, path: [{ value: 16 }], trials: [], changedS: 10.4 };
  const tellAt = (untilS) =>
    writeHeadline(data, { ...standingsOf(0, 0, 0), sent: 90 }, { ...SUITED, untilS }, "run");
  expect([8, 11, 12].map((untilS) => tellAt(untilS).tone)).toEqual(["pending", "pending", "neutral"]);
  expect(tellAt(11).sentences[1]).toBe("Waiting for totals that include the last change…");
});

test.each(["tie", "fixed is enough", "fixed is ahead", "agents are ahead", "no fixed value suits"])(
  "before the day is over, “%s” holds only so far",
  (verdict) => {
    const [said] = describeVerdict(verdict, standingsOf(100, 90, 900), DATA, "day so far").sentences;
    expect(said).toMatch(/ so far\.$/);
  },
);

test("the headline counts no values beside a decision that counts its own, and an adopted value is no change", () => {
  const path = [{ value: 2 }, { value: 16, triedCount: 4 }, { value: 16, cause: "adopted" }];
  const trials = [3, 4, 8, 16, 32].map((value) => ({ value }));
  expect(describePath({ ...DATA, path, trials }).sentences).toEqual([
    "The batch size went from 2 to 16.",
    "",
  ]);
});
