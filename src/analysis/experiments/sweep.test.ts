// Planning a sweep, and its answer. The runs are made up here; src/api/sweeps.long.test.ts simulates them.

import { describe, expect, it } from "vitest";
import type { InputRecord } from "#beam/world/input.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import type { Figures } from "./metric-list.ts";
import type { TrialOutcome } from "./order.ts";
import { suggestedValues } from "./suggested-values.ts";
import { type Factor, planSweep, type Sweep, type SweepPlan } from "./sweep.ts";
import { answerSweep } from "./sweep-answer.ts";
import type { SweepRun } from "./sweep-runs.ts";
import { answerText } from "./sweep-text.ts";

const RANGE = { current: 2, min: 1, max: 32, isWhole: true, suggested: [2, 8] };
const FACTORS: readonly Factor[] = [
  {
    kind: "variable",
    name: "batch",
    title: "batch size",
    setting: "app.batch",
    turnsTuningOff: true,
    ...RANGE,
  },
  { kind: "variable", name: "depth", turnsTuningOff: true, ...RANGE },
  { kind: "parameter", name: "nodes", parameter: "nodes", title: "Nodes", isLabel: true, ...RANGE },
  {
    kind: "parameter",
    name: "tuning",
    parameter: "tuning",
    current: "on",
    choices: ["on", "off"],
    suggested: ["on"],
  },
];
const RUN = { scenario: "app", parameters: {}, defects: [], inputs: [], untilUs: 9e6, seeds: [1, 2] };

function planOf(vary: Sweep["vary"], more: Partial<Sweep> = {}): SweepPlan {
  const plan = planSweep({ ...RUN, vary, ...more }, FACTORS);
  if (!plan.ok) throw new Error(plan.error);
  return plan.value;
}

function configure(atUs: number, path: string, value: number): InputRecord {
  return { atUs, action: { kind: "set_config", target: "network", path, value } };
}

describe("planning a sweep", () => {
  it.each([
    [[{ name: "bacth" }], 'the nearest is "batch"'],
    [[{ name: "batch", values: [8, 33] }], "batch must be at most 32; got 33"],
    [[{ name: "batch", values: ["1.5"] }], "must be a whole number"],
    [[{ name: "nodes", values: [""] }], "nodes must be a number"],
    [[{ name: "nodes", values: [] }], "at least one value"],
    [[{ name: "tuning", values: ["maybe"] }], "one of on, off"],
    [[{ name: "batch" }, { name: "app.batch" }], "varied twice"],
    [[{ name: "batch" }, { name: "tuning" }], "cannot be varied together"],
    ...["1 2 4", "1;2;4", "1..4", "[1,2,4]"].map((list) => [
      [{ name: "batch", values: list.split(",") }],
      "commas separate the values, as in 2,8",
    ]),
    [[{ name: "tuning", values: ["on off"] }], "commas separate the values"],
    [[{ name: "batch", values: "8,1,000".split(",") }], "batch got 000; commas separate the values"],
  ])("refuses %j", (vary, message) => expect(() => planOf(vary)).toThrow(message));

  it("counts the agents' runs towards the limit, and needs time to set a value", () => {
    const seeds = Array.from({ length: 334 }, (_, i) => i);
    expect(() => planOf([{ name: "batch" }], { seeds })).toThrow("1002 runs, and the limit is 1000");
    expect(() => planOf([{ name: "batch" }], { untilUs: 1e6 })).toThrow("must last longer");
  });

  it("holds a variable against the agents and the run's own inputs, and gives the agents the same faults", () => {
    const surge = configure(3e6, "app.traffic", 3);
    const reset: InputRecord = { atUs: 4e6, action: { kind: "reset_config", target: "network" } };
    const changes: readonly InputRecord[] = [
      configure(5e6, "app.batch", 1),
      { atUs: 6e6, action: { kind: "force", target: "batch", value: 3 } },
      { atUs: 7e6, action: { kind: "propose", target: "depth", value: 3, also: ["batch=4"] } },
    ];
    const { jobs, leftOut } = planOf([{ name: "app.batch", values: ["8"] }], {
      inputs: [surge, reset, ...changes],
      parameters: { tuning: "off" },
    });
    expect(leftOut).toEqual(changes);
    const fixed = [configure(1e6, "app.batch", 8), surge, reset, configure(4e6 + 1, "app.batch", 8)];
    expect(jobs.map(({ values, order }) => [values, order.seed, order.parameters, order.inputs])).toEqual([
      [[8], 1, { tuning: "off" }, fixed],
      [[8], 2, { tuning: "off" }, fixed],
      [[null], 1, { tuning: "on" }, [surge, reset]],
      [[null], 2, { tuning: "on" }, [surge, reset]],
    ]);
  });

  it("gives all combinations, and the agents each value of what they do not tune", () => {
    const { jobs } = planOf([{ name: "batch" }, { name: "nodes", values: [5, 3, "5"] }], { seeds: [1] });
    expect(jobs.map(({ values }) => values.join("/"))).toEqual(["2/3", "2/5", "8/3", "8/5", "/3", "/5"]);
  });
});

it.each([
  [{ current: 2, min: 1, max: 32, isWhole: true }, true, [1, 2, 4, 8, 12, 16, 24, 32]],
  [{ current: 0.9, min: 0, max: 1 }, true, [0, 0.2, 0.4, 0.6, 0.8, 0.9, 1]],
  [{ current: 5, min: 1, max: 20, isWhole: true }, false, [1, 2, 4, 5, 8, 12, 16, 20]],
  [{ current: 750, min: 100, max: 60_000 }, false, [100, 200, 500, 750, 1_000, 2_000, 5_000]],
  [{ current: 0, min: 0, isWhole: true }, false, [0, 2, 4, 6, 8]],
])("suggests round values for %j", (range, isSearchRange, values) => {
  expect(suggestedValues(range, isSearchRange)).toEqual(values);
});

type MadeUp = number | Partial<TrialOutcome> | "fails";

/** A number is the count of late requests. With `limit`, at most so many may be late. */
function answerTo(rows: Readonly<Record<string, readonly MadeUp[]>>, spec: Partial<RunResult> = {}) {
  const plan = planOf([{ name: "batch", values: Object.keys(rows).filter((key) => key !== "null") }]);
  const runs = plan.jobs.flatMap(({ values, order: { seed } }): readonly SweepRun[] => {
    const given = rows[String(values[0])]?.[seed - 1];
    if (given === undefined) return [];
    if (given === "fails") return [{ values, seed, outcome: null, error: "out of memory" }];
    const value = typeof given === "number" ? given : 0;
    const late = {
      id: "late",
      title: "Late requests",
      unit: "",
      kind: "total",
      better: "lower",
      value,
    } as const;
    const outcome: TrialOutcome = {
      ...{
        kind: "trial",
        seed,
        reachedUs: 9e6,
        events: 1,
        hash: "",
        violation: null,
        missedInputs: [],
        lost: [],
      },
      figures: new Proxy({} as Figures, { get: () => null }),
      results: [{ ...late, ...spec }],
      ...(typeof given === "object" && given),
    };
    return [{ values, seed, outcome, error: null }];
  });
  const answer = answerSweep(plan, runs);
  return {
    ...answerText(answer),
    answer,
    best: answer.points.filter(({ isBest }) => isBest).map(({ values }) => values[0]),
  };
}

describe("the answer", () => {
  const limited = { limit: { atMost: 100 } };

  it("names the values that meet the limit on every seed, the best of them, and the agents' result", () => {
    const rows = { 2: [900, 800], 8: [99, 23], 12: [7, 9], 16: [90, 125], null: [500, 400] };
    expect(answerTo(rows, limited)).toMatchObject({
      headline:
        "Batch sizes of 8 and 12 met the constraint on both seeds; 12 had the fewest late requests on each: 7 and 9.",
      detail:
        "The agents, who started from 2, had 500 and 400 late requests. The agents and the runs with 2 missed “Late requests” (at most 100); the runs with 16 missed it on some seeds.",
      best: [12],
    });
  });

  it("gives the result of values that tie, and names an objective by its own title", () => {
    const rows = { 2: [900, 0], 8: [0, 0], 12: [0, 0], null: [4, 5] };
    expect(answerTo(rows, { ...limited, objectiveTitle: "In time" })).toMatchObject({
      headline: "Batch sizes of 8 and 12 met the objective on both seeds (late requests: 0).",
      detail:
        "The agents, who started from 2, had 4 and 5 late requests, and met the objective. The runs with 2 missed the objective “In time” on some seeds.",
    });
  });

  it("says once what a single value missed, and on how many seeds", () => {
    expect(answerTo({ 8: [900, 0], null: [4, 5] }, limited)).toMatchObject({
      headline: "A batch size of 8 missed “Late requests” (at most 100) on 1 of 2 seeds.",
      detail: "The agents, who started from 2, had 4 and 5 late requests, and met the constraint.",
    });
  });

  it("claims no winner where the seeds disagree, although one value has the better mean", () => {
    const { headline, best } = answerTo({ 8: [1, 10], 12: [90, 9], null: [0, 0] });
    expect(best).toEqual([]);
    expect(headline).toMatch(/^The seeds disagree on which has the fewest late requests \(1 to 90\)/);
  });

  it("says that no value meets the limit, and gives a range where no direction is better", () => {
    const rows = { 8: [200, 300], 12: [400, 500], null: [0, 0] };
    expect(answerTo(rows, limited).headline).toMatch(
      /^None of these values met .*; a batch size of 8 had the fewest/,
    );
    expect(answerTo(rows, { better: undefined as never }).headline).toBe(
      "Late requests ranged from 200 (a batch size of 8) to 500 (a batch size of 12).",
    );
  });

  it("compares the means where the seeds of one value give both ends", () => {
    const headlineOf = (rows) => answerTo({ ...rows, null: [0, 0] }, { better: undefined as never }).headline;
    expect(headlineOf({ 8: [40, 60], 12: [10, 110] })).toBe(
      "On average over the seeds, late requests ranged from 50 (a batch size of 8) to 60 (a batch size of 12); single runs gave 10 to 110.",
    );
    expect(headlineOf({ 8: [40, 60], 12: [10, 90] })).toMatch(
      /requests was 50 with each value; single runs gave 10 to 90\.$/,
    );
  });

  it("counts the runs that had no value", () => {
    const none = { results: [] };
    expect(answerTo({ 8: [5, none], 12: [none, none], null: [1, 2] }).detail).toMatch(
      /^3 of 6 runs had no value for late requests \(batch sizes of 8 and 12\)\./i,
    );
  });

  it("calls no value the best if all tie", () => {
    const { headline, best } = answerTo({ 8: [0, 0], 12: [0, 0], null: [0, 0] });
    expect([headline, best]).toEqual([
      "Batch sizes of 8 and 12 gave the same result (late requests: 0).",
      [],
    ]);
  });

  it("names the values at both ends of a result that has no better direction", () => {
    const spec = { ...limited, better: undefined as never };
    expect(answerTo({ 8: [70, 90], 12: [20, 30], 16: [500, 1], null: [0, 0] }, spec).headline).toBe(
      "Batch sizes of 8 and 12 met the constraint on both seeds; late requests ranged from 20 (a batch size of 12) to 90 (a batch size of 8).",
    );
  });

  it("says so if the varied value had no effect on runs that all miss", () => {
    expect(answerTo({ 8: [200, 200], 12: [200, 200], null: [0, 0] }, limited).headline).toBe(
      "None of these values met the constraint on both seeds; batch sizes of 8 and 12 gave the same result (late requests: 200).",
    );
  });

  it("names every objective that a value missed", () => {
    const objective = (id) => ({ id, title: id, objectiveTitle: id, unit: "%", kind: "mean", value: 7 });
    const results = ["Errors", "Latency"].map((id) => ({ ...objective(id), limit: { atLeast: 95 } }));
    const run = { results } as never;
    expect(answerTo({ 8: [run, run], null: [run, run] }).headline).toBe(
      "A batch size of 8 missed the objectives “Errors” and “Latency” on both seeds.",
    );
  });

  it("begins with an action that no run had, because the values were not tested against it", () => {
    const skipped = (action) => ({
      missedInputs: [{ atUs: 3e6, action, status: "skipped", reason: "there is no such setting" }] as const,
    });
    const [surge, other] = [skipped("configure traffic = 4"), skipped("crash n9")];
    const { headline, detail } = answerTo(
      { 8: [surge, "fails"], 12: [surge, surge], null: [surge, surge] },
      limited,
    );
    expect(headline).toBe(
      "The action “configure traffic = 4” at 3.0 s was skipped in every run that got that far: there is no such setting.",
    );
    expect(detail).toMatch(/^A batch size of 12 met the constraint on both seeds/);
    expect(answerTo({ 8: [surge, other], null: [surge, surge] }, limited).headline).toMatch(
      /^A batch size of 8 met/,
    );
  });

  describe("about a refused action", () => {
    const refused = {
      missedInputs: [{ atUs: 3e6, action: "kill a", status: "refused", reason: "a is down" }],
    } as const;
    const violatedAt = (atUs) => ({ violation: { checker: "safe", atUs, text: "" } as never });

    it("speaks only of the finished runs while the sweep is running", () => {
      expect(answerTo({ 8: [refused], 12: [] }).headline).toMatch(
        /^So far, the action “kill a” at 3\.0 s was refused in every run: a is down\.$/,
      );
    });

    it("tells apart two times at which a plan has the same action", () => {
      const later = { missedInputs: [{ ...refused.missedInputs[0], atUs: 5e6 }] };
      expect(answerTo({ 8: [refused, later] }).headline).not.toContain("kill a");
    });

    it("counts a run that had the action and then violated an invariant, but none that stopped before it", () => {
      const headlineWith = (run) => answerTo({ 8: [refused, refused], 12: [run, run] }).headline;
      expect(headlineWith(violatedAt(4e6))).not.toContain("kill a");
      expect(headlineWith(violatedAt(2e6))).toContain("was refused in every run that got that far");
    });
  });

  it("does not say that a value without a result gave the same as another", () => {
    const results = (value) => [
      {
        id: "late",
        title: "Latency",
        unit: "",
        kind: "mean",
        better: "lower",
        value,
        limit: { atMost: 100 },
      },
    ];
    const [none, slow] = [null, 200].map((value) => ({ results: results(value) }) as never);
    expect(answerTo({ 8: [none, none], 12: [slow, slow], null: [slow, slow] }).headline).toBe(
      "None of these values met the constraint on both seeds; a batch size of 12 gave 200 (latency).",
    );
  });

  it("says that the varied value had no effect, also if the seeds differ", () => {
    expect(answerTo({ 8: [200, 300], 12: [200, 300], null: [0, 0] }, limited).headline).toBe(
      "None of these values met the constraint on both seeds; batch sizes of 8 and 12 gave the same result on each seed (late requests: 200 and 300).",
    );
  });

  it("counts a limit that was broken for some time as missed", () => {
    const { answer } = answerTo({ 8: [1, 1], null: [1, 1] }, { ...limited, wasBreached: true });
    expect(answer.points[0]?.verdict).toBe("no_seed");
  });

  it("claims no winner before all runs have finished", () => {
    const { headline, best } = answerTo({ 8: [1, 1], 12: [2, 2], 16: [0] }, limited);
    expect(best).toEqual([]);
    expect(headline).toMatch(/^So far, batch sizes of 8 and 12 met/);
    expect(answerTo({ 4: [900, 800], 16: [0] }, limited).headline).toMatch(
      /^So far, no value whose runs have finished met/,
    );
  });

  it("keeps marked runs, and lets none that ended early or lost its value win", () => {
    const violation = { checker: "safe", atUs: 1, text: "", isOfCampaign: false };
    const lost = [{ name: "app.batch", atUs: 3e6, found: 2 }];
    const missedInputs = [{ atUs: 1, action: "crash n1", status: "skipped", reason: "" }] as const;
    const { answer, best, detail } = answerTo(
      {
        2: ["fails", 0],
        4: [{ violation }, 0],
        8: [{ lost }, 0],
        12: [{ missedInputs }, 5],
        16: [9, 9],
        null: [9, 9],
      },
      limited,
    );
    expect(answer.points.map(({ runs }) => runs[0]?.marks[0]?.kind)).toEqual([
      ...["failed", "violation", "not_held", "missed_input", undefined],
    ]);
    expect(best).toEqual([12]);
    expect(detail).toContain(
      "1 run failed, 1 run violated an invariant and 1 run did not keep the fixed value",
    );
    expect(detail).toContain("In 1 run, an action was skipped or refused.");
  });
});

describe("an agents' text field in a sweep", () => {
  const answerWith = (values: readonly string[], resultId?: string) => {
    const plan = planOf([], { seeds: values.map((_, at) => at) });
    const counted = (id: string) => ({
      id,
      title: id,
      unit: "",
      kind: "final",
      isZeroIfAbsent: true,
      value: 1,
    });
    const runs = values.map((value, seed) => ({
      values: [],
      seed,
      error: null,
      outcome: {
        seed,
        figures: new Proxy({}, { get: () => null }),
        violation: null,
        missedInputs: [],
        lost: [],
        results: [counted("agents/mood/:calm"), counted(`agents/tag/${value}`)],
      },
    }));
    return answerSweep(plan, runs, resultId);
  };
  const tags = (count: number): string[] => Array.from({ length: count }, (_, at) => `t/${at}`);

  it("is left out only above 20 different values, except for the result that was asked for", () => {
    expect(answerWith([...tags(20), ...tags(20)]).results).toHaveLength(21);
    const crowded = answerWith(tags(21));
    expect(crowded.results.map(({ id }) => id)).toEqual(["agents/mood/:calm"]);
    expect(answerText(crowded).detail).toContain("field “tag” is left out");
    expect(answerWith(tags(21), "agents/tag/t/3").result?.id).toBe("agents/tag/t/3");
  });

  it.each([
    ['agents/tag/"a"', "a"],
    ['agents/tag/"a/\\"b\\"\\n"', 'a/"b"\n'],
    ['agents/tag/"own"', '"own"'],
  ])("is found by %s", (id, value) => {
    expect(answerWith(["a", 'a/"b"\n', "own", '"own"'], id).result?.id).toBe(`agents/tag/${value}`);
  });
});
