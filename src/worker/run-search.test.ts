// The search on made-up services, whose runs are functions of their values and seed. cli/measure/search.long.test.ts has real ones.

import { describe, expect, test } from "vitest";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { explainEnds } from "#analysis/experiments/search-ends.ts";
import { listGrid } from "#analysis/experiments/search-grid.ts";
import { planSearch } from "#analysis/experiments/search-plan.ts";
import { listCorners } from "#analysis/experiments/search-ranges.ts";
import { searchCsv } from "#analysis/experiments/search-table.ts";
import { createPrng, err, ok } from "#beam/base/index.ts";
import { nextOpenUnit } from "#beam/numeric/index.ts";
import { runSearch } from "./run-search.ts";

const REQUESTS = 10_000;
const UNTIL_US = 60e6;
const SURGE = { action: { kind: "set_config", target: "network", path: "app.traffic", value: 5 }, factor: 5 };
const REQUEST = { scenario: "s", parameters: {}, defects: [], inputs: [], untilUs: UNTIL_US, seed: 1 };

function variable(name, current, domain) {
  const whole = { current, isLog: false, isWhole: true, ...domain };
  return { kind: "variable", name, setting: `app.${name}`, ...whole, grid: listGrid(whole), suggested: [] };
}

const size = variable("size", 3, { min: 1, max: 100 });
const other = variable("other", 3, { min: 1, max: 100 });

function planOf(variables, request = {}) {
  const space = { variables, surge: SURGE, hasTuningSwitch: true };
  return planSearch(space, { ...REQUEST, comparisonSeeds: 3, hasPlan: true, ...request }).value;
}

/** `service` gives a run's figures. The agents keep the values that they start with, and lose `agentsLose` more requests. */
function replyOf(plan, service, { values, order }) {
  const starts = order.parameters.ranges?.split("+").map((part) => part.split(":")[1]);
  const point = plan.variables.map(
    ({ grid, current }, at) => grid.find((value) => String(value) === starts?.[at]) ?? current,
  );
  const figures = service(...point, order.seed);
  if (figures === undefined) return err("it crashed");
  const { tuned = 1, cost, memory, total = REQUESTS, agentsLose = 0 } = figures;
  const bad = figures.bad === null ? null : (figures.bad ?? 0) + (values[0] === null ? agentsLose : 0);
  const hasLost = bad > (order.scoring.badMax ?? Infinity);
  const limited = (id, title, value) =>
    value === undefined ? [] : [{ id, title, unit: "", value, limit: { atMost: 1 } }];
  const objective = { id: "objective/ok", title: "ok", objectiveTitle: "In time", limit: { atLeast: 95 } };
  const results = [
    ...(bad === null ? [] : [{ ...objective, value: 100 - (100 * bad) / total }]),
    ...limited("constraint/cost", "Cost", cost),
  ];
  const levels = [
    { id: "tuned/latency", title: "Latency", unit: "ms", isTuned: true, better: "lower", value: tuned },
    ...limited("interest/memory", "Little memory", memory),
  ];
  const score = { bad, good: total - bad, total, errorBudget: total / 20, levels, hasLost, plan: [] };
  const reachedUs = hasLost ? Math.round((UNTIL_US * order.scoring.badMax) / bad) : UNTIL_US;
  return ok({ reachedUs, events: 1, results, score, violation: null, lost: [], missedInputs: [] });
}

async function search(variables, service, { request = {}, arrange = (jobs) => jobs } = {}) {
  const plan = planOf(variables, request);
  const state = await runSearch(plan, async (jobs, hear) => {
    for (const job of arrange(jobs)) hear(job, replyOf(plan, service, job));
  });
  const answer = answerSearch(plan, state);
  return { plan, state, ...answer, answer, range: answer.advice?.ranges[0] };
}

const valley = (value) => ({ bad: value < 20 || value > 60 ? 3_000 : 0, tuned: 100 + value });

describe("the advice", () => {
  test("no run is spent between close values that did well but not best", async () => {
    const { state, range } = await search([size], (value) => ({ bad: value < 5 ? 3_000 : 0, tuned: value }));
    const later = state.runs.filter(({ stage }) => stage === "search").slice(8);
    expect(later.length).toBeLessThan(12);
    expect(range).toMatchObject({ max: expect.toSatisfy((max) => max > 80) });
    expect(range.start).toBeLessThan(12);
  });

  test("starts near the best value, keeps off the cliff, and is compared on unused seeds", async () => {
    const { range, advice, state, comparison, text } = await search([size], valley);
    expect(range.start).toBeLessThan(30);
    expect(range.min).toBeGreaterThanOrEqual(20);
    expect(range.max).toBeGreaterThan(45);
    expect(range.max).toBeLessThanOrEqual(60);
    expect(advice).toMatchObject({
      set: `ranges=size:${range.start}:${range.min}..${range.max}`,
      isConfirmed: true,
    });
    const seedsOf = (value) =>
      state.runs
        .filter((run) => run.stage === "confirmation" && run.values[0] === value)
        .map(({ seed }) => seed);
    expect([range.min, range.start, range.max].map(seedsOf)).toEqual(Array(3).fill([2, 3]));
    expect(
      comparison.map(({ policy, bad, trials }) => [policy, bad, trials.map(({ run }) => run.seed)]),
    ).toEqual([
      ["untuned", 3_000, [4, 5, 6]],
      ["agents", 3_000, [4, 5, 6]],
      ["fixed", 0, [4, 5, 6]],
      ["ranges", 0, [4, 5, 6]],
    ]);
    expect(text.verdict).toBe(
      "The advice did better than no tuning on bad events. The agents add nothing to the best fixed values.",
    );
  });

  test("starts safely inside a plateau, near the run's own value and not at the far end", async () => {
    const pool = variable("size", 4, { min: 1, max: 100, isLog: true });
    for (const seed of [1, 11, 21, 31, 41]) {
      // The size 5 fails only in the confirmation.
      const service = (value, on) => ({ bad: value < (on === seed ? 5 : 6) ? 2_500 : 0 });
      const { range } = await search([pool], service, { request: { seed } });
      expect(range.start).toBeGreaterThanOrEqual(10);
      expect(range.start).toBeLessThanOrEqual(20);
    }
  });

  test("spends the runs that are left on the gap beyond an end", async () => {
    const pool = variable("size", 4, { min: 1, max: 100, isLog: true });
    const bad = { 1: 3_859, 2: 3_774, 4: 3_641, 15: 21, 30: 2_851, 58: 2_763, 96: 2_645 };
    const tuned = { 9: 73.2, 10: 71.6, 11: 72.4 };
    const { range, text, comparison } = await search([pool], (value, seed) => ({
      bad: bad[value] ?? (value < 8 || value > 13 ? 3_000 : value === 8 && seed === 2 ? 25 : 0),
      tuned: tuned[value] ?? 80,
    }));
    expect(range).toMatchObject({ start: 11, min: 10, max: 13 });
    expect(text.ends).toBe(
      "10 keeps a margin from 8, which had more bad events; above 13, the next value tried (15) had more bad events.",
    );
    expect(comparison[0].title).toBe("No tuning (4)");
  });

  test("says why each range ends", async () => {
    const few = variable("size", 3, { min: 1, max: 8 });
    const { text } = await search([few], (value) => ({ cost: value / 5 }));
    expect(text.ends).toBe(
      "1 is the variable’s minimum; above 5, the next value tried (6) missed “Cost” (at most 1).",
    );
    const flat = await search([variable("size", 500, { min: 1, max: 1_000 })], () => ({}));
    expect(flat.text.ends).toContain(`othing below ${flat.range.min} was tried`);
    const two = await search([few, { ...few, name: "other" }], (value) => ({ bad: value > 5 ? 900 : 0 }));
    expect(two.text.ends).toMatch(/^For size: .*above 5, .* bad events\. For other: /);
  });

  test("says where the load stops telling the values apart", async () => {
    const workers = variable("workers", 1, { min: 1, max: 8 });
    const { text } = await search([workers], (value) => ({
      bad: value < 3 ? 900 : 0,
      tuned: 50 + Math.max(0, 5 - value) / 10,
    }));
    expect(text.ends).toContain("; all values tried from 5 to 8 served this load equally well");
  });

  test.each([
    ["the bad events differ", (value) => ({ bad: 100 + value })],
    ["the tuned metric has no value", () => ({ tuned: null })],
    ["only the first seed agrees", (value, seed) => ({ tuned: seed === 1 ? 50 : 50 + value / 1_000 })],
  ])("finds no plateau where %s", async (_name, figures) => {
    const { advice } = await search([variable("workers", 1, { min: 1, max: 8 })], (value, seed) => ({
      bad: 100,
      tuned: 50 + Math.max(0, 5 - value) / 10,
      ...(value >= 5 && figures(value, seed)),
    }));
    expect(advice.ends.at(-1)).toMatchObject({ value: 8, reason: "limit" });
    expect(advice.ends.at(-1).sameFrom).toBeUndefined();
  });

  test.each([
    ["three equal results", (value) => Math.max(0, 6 - value), [undefined, 6]],
    ["only two equal results", (value) => Math.max(0, 7 - value), [undefined, undefined]],
    ["equal results at the lower end", (value) => Math.max(0, value - 4), [4, undefined]],
    ["no effect above a cliff", () => 0, [undefined, undefined], 3],
  ])("finds where a plateau starts, given %s", async (_name, extraMs, expected, workersMin = 1) => {
    const { advice } = await search([variable("workers", 1, { min: 1, max: 8 })], (value) => ({
      bad: value < workersMin ? 900 : 0,
      tuned: 50 + extraMs(value) / 10,
    }));
    expect(advice.ends.map(({ sameFrom }) => sameFrom)).toEqual(expected);
  });

  test("finds no plateau where two values differ on a seed that the end has not run", () => {
    const pointOf = (value, ...bads) => {
      const scored = bads.map((bad, seed) => ({ run: { seed }, score: { bad, levels: [] } }));
      return { values: [value], isGood: true, runs: [], scored };
    };
    const plan = planOf([variable("workers", 1, { min: 1, max: 8 })]);
    const startWith = (bad) => {
      const ranked = [pointOf(5, 9, 9), pointOf(6, 0, 0), pointOf(7, 0, bad), pointOf(8, 0)];
      return explainEnds(plan, ranked, [{ name: "workers", start: 6, min: 5, max: 8 }])[1].sameFrom;
    };
    expect([startWith(0), startWith(3)]).toEqual([6, undefined]);
    const apart = [pointOf(5, 9, 9), pointOf(6, 0, 0), pointOf(7, 0), pointOf(8, 0, 3)];
    const [, end] = explainEnds(plan, apart, [{ name: "workers", start: 6, min: 5, max: 8 }]);
    expect([end.reason, end.sameFrom]).toEqual(["limit", undefined]);
  });

  test("does not blame an end for a trial whose other variable lay outside its range", () => {
    const ranges = ["size", "other"].map((name) => ({ name, start: 3, min: 2, max: 5 }));
    const reasonWith = (values) => {
      const ranked = [
        { values: [3, 3], isGood: true, runs: [] },
        { values, isGood: false, runs: [] },
      ];
      return explainEnds(planOf([size, other]), ranked, ranges)[1].reason;
    };
    expect([reasonWith([6, 4]), reasonWith([6, 90])]).toEqual(["worse", "untried"]);
  });

  test("does not depend on the order in which a round's runs finish", async () => {
    const [forwards, backwards] = await Promise.all([
      search([size], valley),
      search([size], valley, { arrange: (jobs) => jobs.toReversed() }),
    ]);
    expect(backwards.state).toEqual(forwards.state);
  });

  test("leaves out values that fail only on a further seed", async () => {
    const { range } = await search([size], (value, seed) => ({
      bad: value < (seed === 3 ? 40 : 20) ? 400 : 0,
      tuned: value,
    }));
    expect(range.min ?? range.start).toBeGreaterThanOrEqual(40);
  });

  test("confirms each of many choices on both further seeds", async () => {
    const choices = [..."abcdefg"];
    for (const failing of [2, 3]) {
      const { range } = await search([variable("policy", "a", { choices })], (policy, seed) => ({
        bad: policy === "e" && seed === failing ? 900 : 0,
      }));
      expect(range.choices).toEqual([..."abcdfg"]);
    }
  });

  test("confirms each end of three ranges on both further seeds", async () => {
    const { advice, state } = await search([size, other, { ...size, name: "third" }], () => ({}));
    const confirming = state.runs.filter(({ stage }) => stage === "confirmation");
    const seedsOf = (at, end) =>
      new Set(confirming.filter(({ values }) => values[at] === end).map(({ seed }) => seed));
    expect(advice.ranges.flatMap(({ min, max }, at) => [seedsOf(at, min), seedsOf(at, max)])).toEqual(
      Array(6).fill(new Set([2, 3])),
    );
  });

  test("has no corner that loses requests, though each variable alone could go there", async () => {
    const diagonal = (a, b) => ({ bad: Math.abs(a - b) > 30 ? 2_000 : 0, tuned: 300 - a - b });
    const { advice } = await search([size, other], diagonal);
    const corners = listCorners(advice.ranges);
    expect(corners.length).toBeGreaterThan(1);
    expect(corners.filter(({ values }) => diagonal(...values).bad > 0)).toEqual([]);
  });

  test("keeps a constraint, even where breaking it would lose fewer requests", async () => {
    const { range, advice } = await search([size], (value) => ({
      bad: value > 50 ? 300 : 0,
      cost: value > 50 ? 0.5 : 2,
    }));
    expect(range.min ?? range.start).toBeGreaterThan(50);
    expect(advice.meetsLimits).toBe(true);
  });

  test("moves to a corner if only that meets the constraint", async () => {
    const searched = new Set();
    const { advice } = await search([size, other], (a, b, seed) => {
      if (seed === 1) searched.add(`${a},${b}`);
      return { cost: searched.has(`${a},${b}`) ? 2 : 0.5 };
    });
    expect(advice).toMatchObject({ meetsLimits: true, isConfirmed: true });
  });

  test("puts an interest's limit before the tuned metric", async () => {
    const { range } = await search([size], (value) => ({ memory: value / 40, tuned: 200 - value }));
    expect(range.start).toBeGreaterThan(25);
    expect(range.max).toBeLessThanOrEqual(40);
  });

  test("says so if no value meets the objective, and is not fooled by one that answers hardly anything", async () => {
    const { range, advice, text } = await search([size], (value) =>
      value < 20 ? { bad: 500, total: 500 } : { bad: 6_000 + 50 * Math.abs(value - 50) },
    );
    expect(Math.abs(range.start - 50)).toBeLessThan(6);
    expect(advice.meetsLimits).toBe(false);
    expect(text.headline).toMatch(
      /^No tested value met all objectives and constraints; the best is size = \d+/,
    );
    expect(text.detail).toMatch(/^The best missed the objective “In time”\./);
  });

  test("does not deny that values met the constraint on some seeds", async () => {
    const few = variable("size", 3, { min: 1, max: 3 });
    const { text } = await search([few], (_, seed) => ({ cost: seed === 3 ? 2 : 0.5 }));
    expect(text.headline).toMatch(/^No tested value met all objectives and constraints on every seed;/);
  });

  test("is one value if only one is safe, and the run's own if no other is better", async () => {
    const few = variable("size", 3, { min: 1, max: 8 });
    const only = await search([few], (value) => ({ bad: value === 5 ? 0 : 900 }));
    expect([only.advice.set, only.text.headline]).toEqual([
      "ranges=size:5",
      "Use size = 5, and do not tune it.",
    ]);
    expect((await search([few], () => ({}))).advice.set).toBe("ranges=size:3:1..8");
  });

  test("is fixed values if the agents do harm within the ranges", async () => {
    const { range, text } = await search([size], (value) => ({ ...valley(value), agentsLose: 200 }));
    expect(range.min).toBeUndefined();
    expect(text.detail).toContain("the agents did harm");
  });

  test("follows the tuned metric where no bad events are counted", async () => {
    const { range, badTitle } = await search([size], (value) => ({
      bad: null,
      tuned: 100 + 2 * Math.abs(value - 70),
    }));
    expect(badTitle).toBeNull();
    expect(range.min).toBeGreaterThan(55);
    expect(range.max).toBeLessThan(85);
  });

  test("covers choices, booleans and fractions on a logarithmic scale", async () => {
    const variables = [
      variable("policy", "fifo", { choices: ["fifo", "lru", "lfu"] }),
      variable("eager", false, { choices: [false, true] }),
      variable("rate", 0.5, { min: 0.0001, max: 1, isWhole: false, isLog: true }),
    ];
    const { advice } = await search(variables, (policy, eager, rate) => ({
      bad: 1_000 * (Number(policy === "fifo") + Number(!eager) + Number(rate > 0.02)),
    }));
    expect(advice.set).toMatch(/^ranges=policy:l[rf]u(:lru\/lfu)?\+eager:true\+rate:0\.0/);
    expect(advice.ranges[2].max).toBeLessThanOrEqual(0.02);
  });

  test("is absent if every run fails, with the cause", async () => {
    const { advice, text, comparison } = await search([size], () => undefined);
    expect([advice, comparison, text.headline]).toEqual([null, [], "No tested value gave a usable run."]);
    expect(text.detail).toContain("failed: it crashed");
  });
});

test.each([1, 2, 3, 4, 5])(
  "on erratic services of %i variables, the budget and the constraints hold",
  async (count) => {
    const variables = Array.from({ length: count }, (_, at) => variable(`v${at}`, 3, { min: 1, max: 100 }));
    for (let service = 0; service < (count > 2 ? 2 : 8); service++) {
      const { plan, state, advice, trials } = await search(variables, (...given) => {
        const source = createPrng("erratic", service, ...given);
        const [bad, cost, tuned] = [1, 2, 3].map(() => nextOpenUnit(source));
        return { bad: bad < 0.7 ? 0 : 2_000 * bad, cost: cost * (1.1 + service), tuned };
      });
      expect(plan.budget).toBe(30 + 10 * count);
      expect(state.runs.filter(({ stage }) => stage !== "comparison").length).toBeLessThanOrEqual(
        plan.budget,
      );
      const isMeeting = (values) =>
        trials.every(
          ({ run, missed, verdict }) =>
            run.values.join() !== values.join() || (missed.length === 0 && verdict !== "stopped"),
        );
      const starts = advice.ranges.map(({ start }) => start);
      expect(isMeeting(starts)).toBe(trials.some(({ run }) => isMeeting(run.values)));
    }
  },
);

test.each([
  ["one start after another", (_a, _b, seed) => ({ cost: seed === 1 ? 0.5 : 2 }), false],
  [
    "one corner after another",
    (...given) => {
      const source = createPrng("erratic", 1, ...given);
      const [bad, cost, tuned] = [1, 2, 3].map(() => nextOpenUnit(source));
      return { bad: bad < 0.9 ? 0 : 900 * bad, cost: 1.3 * cost, tuned };
    },
    true,
  ],
])("a confirmation in which %s fails ends at the budget", async (_, service, isConfirmed) => {
  const { state, advice, text } = await search([size, other], service);
  expect(state.runs.filter(({ stage }) => stage !== "comparison")).toHaveLength(50);
  expect(advice.isConfirmed).toBe(isConfirmed);
  expect(text.headline.includes("no runs were left to confirm")).toBe(!isConfirmed);
});

test("a trial is stopped against the earlier rounds, and the CSV has every run", async () => {
  const { trials, answer, state } = await search([size], valley);
  expect(trials[0].run.order.scoring).toEqual({});
  expect(trials.findLast(({ run }) => run.stage === "search").run.order.scoring.badMax).toBe(50);
  expect(trials.some(({ verdict }) => verdict === "stopped")).toBe(true);
  const lines = searchCsv(answer, state).trim().split(/\r?\n/);
  expect(lines).toHaveLength(1 + state.runs.length);
  expect(lines[1]).toMatch(/^search,fixed,3,1,3000,103,worse,In time,60,70,/);
});

test("stopping keeps the runs that have finished, though others never do", async () => {
  const [plan, controller] = [planOf([size]), new AbortController()];
  const state = await runSearch(
    plan,
    (jobs, hear) => {
      for (const job of jobs.slice(0, 4)) hear(job, replyOf(plan, valley, job));
      if (jobs.length === 1) return Promise.resolve();
      controller.abort();
      hear(jobs[4], err("The experiment was stopped."));
      return new Promise(() => undefined);
    },
    undefined,
    controller.signal,
  );
  const { isComplete, trials, advice, text } = answerSearch(plan, state);
  expect([isComplete, trials.length, advice.isConfirmed]).toEqual([false, 5, false]);
  expect(text.headline).toMatch(/^The best so far is size = \d+, which is not yet confirmed\.$/);
});

describe("the plan", () => {
  test("adds the surge only to a run without a plan, and the answer names it", async () => {
    expect(planOf([size]).run.inputs).toEqual([]);
    const { plan, text } = await search([size], valley, { request: { hasPlan: false } });
    expect(plan.run.inputs).toEqual([{ atUs: 15e6, action: SURGE.action }]);
    expect(text.detail).toMatch(/5 times the normal traffic from 15\ss on\. The search added this surge/);
  });

  test("leaves out the run's own ranges, and its changes of a variable", () => {
    const change = { atUs: 2e6, action: { ...SURGE.action, path: "app.size" } };
    const kept = { atUs: 3e6, action: SURGE.action };
    const { run, leftOut } = planOf([size], { inputs: [change, kept], parameters: { ranges: "size:4" } });
    expect([run.inputs, run.parameters, leftOut]).toEqual([[kept], {}, [change]]);
  });
});

test("a grid has round values within the limits, and finds the few that are valid", () => {
  const fractions = listGrid({ current: 0.123, min: -1, max: 1, isLog: false });
  expect(fractions).toEqual(expect.arrayContaining([-1, 0, 0.123, 0.5, 1]));
  expect(fractions.filter((value) => Math.abs(value) > 1 || String(value).length > 6)).toEqual([]);
  const domain = { current: 8, min: 1, max: 5_000, isWhole: true, isLog: false };
  const powers = listGrid(domain, (value) => (value & (value - 1)) === 0);
  expect(powers).toEqual(Array.from({ length: 13 }, (_, exponent) => 2 ** exponent));
});
