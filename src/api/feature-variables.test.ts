// @module-tag slow

import { describe, expect, it } from "vitest";
import { proposalAt } from "#analysis/campaign/proposal.ts";
import { readProposals, summarizePlatform } from "#mabeam/platform/index.ts";
import type { VariableDefinition } from "#mabeam/variable-definition/index.ts";
import { defineFeature } from "./define-feature.ts";
import { definePlatform } from "./define-platform.ts";
import { runTuning } from "./testkit/tuning.ts";

const platformWith = (...variables: VariableDefinition[]) =>
  definePlatform({ features: [defineFeature({ id: "own", variables })] });

const X = { name: "x", type: "float", min: 0, max: 10, initial: 9 } as const;
const measure = (x: number): number => 1 + Math.abs(x - 2);
const RETRY = { name: "retry", type: "structured", initial: { tries: 1, backoff: { ms: 10 } } } as const;
const NO_SEARCH = { trialEveryTasks: 0 };

describe("agents", () => {
  it("find the best value of every type, also while the hyperparameter search is off", async () => {
    const eager = { trialEveryTasks: 1, costUs: 100 };
    const scenario = platformWith(
      { ...X, ...eager, min: 1_000, max: 1_001, initial: 1_001, measure: (x) => 1e9 + Math.abs(x - 1_000.3) },
      {
        ...eager,
        name: "rate",
        type: "float",
        scale: "log",
        min: 1e-9,
        max: 1,
        initial: 1,
        direction: "maximize",
        measure: (rate, { random }) => -1e-9 * (Math.abs(Math.log(rate / 3e-6)) + random()),
      },
      {
        ...eager,
        name: "size",
        type: "integer",
        min: -50,
        max: 50,
        initial: 50,
        measure: (n) => Math.abs(n + 7),
      },
      { ...eager, name: "is_on", type: "boolean", initial: false, measure: (isOn) => (isOn ? 0 : 1) },
      {
        ...eager,
        name: "policy",
        type: "choice",
        choices: ["FIFO", "LRU", 64],
        initial: "FIFO",
        // The best choice depends on another variable.
        measure: (choice, { variables }) => (choice === (variables["is_on"] ? 64 : "LRU") ? 0 : 1),
      },
      {
        ...eager,
        name: "word",
        type: "string",
        initial: "a",
        candidates: (word) => [`${word}a`, `${word}b`],
        measure: (word) => ("abb".startsWith(word) ? -word.length : 0),
      },
      {
        ...RETRY,
        ...eager,
        measure: ({ tries }) => Math.abs(tries - 3),
        candidates: (retry) => [-1, 1].map((step) => ({ ...retry, tries: retry.tries + step })),
      },
    );
    const { currentOf, violations, run } = await runTuning(scenario, { until: "15s", parameters: NO_SEARCH });
    expect(violations).toEqual([]);
    expect(currentOf("x")).toBeCloseTo(1_000.3, 1);
    expect(Math.abs(Math.log(Number(currentOf("rate")) / 3e-6))).toBeLessThan(0.2);
    expect(["size", "is_on", "policy", "word"].map(currentOf)).toEqual([-7, true, 64, "abb"]);
    expect(summarizePlatform(run.world.nodes).variables["retry"]?.value).toEqual({
      tries: 3,
      backoff: { ms: 10 },
    });
  });

  it.each(["refinement", "negotiation"])(
    "never measure or adopt a refused value under %s",
    async (protocol) => {
      const measured: number[] = [];
      const validate = (x: number): boolean => x === 9 || x === 3;
      const scenario = platformWith({ ...X, validate, measure: (x) => measure(x) + 0 * measured.push(x) });
      const faults = ["at 2 s: propose x = 3", "at 4 s: propose x = 9"];
      const result = await runTuning(scenario, {
        until: "6s",
        faults,
        parameters: { ...NO_SEARCH, protocol },
      });
      expect(result.proposals.map(({ state }) => state)).toEqual(["settled", "rejected"]);
      expect([...new Set(measured)].sort()).toEqual([3, 9]);
    },
  );

  it("vote by their own measurements, which take virtual time, and reject a gain within the noise", async () => {
    const scenario = platformWith(
      { ...X, samples: 5, costUs: 50_000, measure: (x, { agentIndex }) => (agentIndex === 0 ? -x : x) },
      { ...X, name: "y", samples: 200, costUs: 0, measure: (y, { random }) => y * (random() - 0.5 + 1e-4) },
    );
    const faults = ["at 2 s: propose x = 1", "at 3 s: propose y = 1"];
    const { run } = await runTuning(scenario, { until: "4s", faults, parameters: NO_SEARCH });
    const [y, x] = readProposals(run.world.nodes);
    expect(x?.votes.map(({ decision, evaluation }) => [decision, evaluation?.proposedLoss])).toEqual([
      ["reject", -1],
      ["accept", 1],
      ["accept", 1],
    ]);
    expect(Number(x?.decidedUs) - Number(x?.openedUs)).toBeGreaterThan(500_000);
    expect(y?.state).toBe("rejected");
  });

  it("leave a frozen variable alone, and one that they may not write", async () => {
    const scenario = platformWith(
      { ...X, measure, trialEveryTasks: 1, writers: ["user"] },
      { ...X, name: "y", measure, trialEveryTasks: 1, costUs: 100_000 },
    );
    const { proposals } = await runTuning(scenario, {
      until: "4s",
      faults: "at 1 s: freeze y",
      parameters: NO_SEARCH,
    });
    expect(proposals).toEqual([]);
  });
});

describe("a plan", () => {
  it("proposes and rolls back values of every type, and is refused wrong ones", async () => {
    const scenario = platformWith(
      { ...X, measure, validate: (x) => (x === 5 ? "5 is reserved" : undefined) },
      { name: "policy", type: "choice", choices: ["FIFO", "LRU"], initial: "FIFO" },
      { name: "word", type: "string", initial: "" },
      { name: "locked", type: "boolean", initial: false, writers: ["agent"] },
      { ...RETRY, measure: ({ tries }) => -tries },
    );
    const faults = `at 2 s: propose policy = LRU
      at 2 s: propose word = "Hello, <b>"
      at 2 s: propose x = 3 together with retry = { backoff: { "ms": 2.5 }, tries: 4 }
      at 3 s: roll back policy
      at 3 s: propose x = 5
      at 3 s: propose locked = true
      at 3 s: propose retry = { tries: 9 }`;
    const { historyOf, report } = await runTuning(scenario, { until: "4s", faults, parameters: NO_SEARCH });
    expect(["x", "policy", "word"].map(historyOf)).toEqual([
      [9, 3],
      ["FIFO", "LRU", "FIFO"],
      ["", "Hello, <b>"],
    ]);
    expect(historyOf("retry")?.at(-1)).toBe('{"backoff":{"ms":2.5},"tries":4}');
    expect(report.refused.map(({ reason }) => reason)).toEqual([
      expect.stringContaining("x: 5 is reserved"),
      expect.stringContaining("users may not change locked"),
      expect.stringContaining("retry.backoff must be an object; got nothing"),
    ]);
  });

  it("has concurrent writes merged by the variable's own function", async () => {
    const scenario = platformWith({
      ...X,
      initial: 0,
      conflictRule: (current, written) => current + written,
    });
    const faults = "at 2 s: propose x = 2 on every node, 1 times at once";
    const { historyOf } = await runTuning(scenario, { until: "3s", faults, parameters: NO_SEARCH });
    expect(historyOf("x")).toEqual([0, 2, 4, 6]);
  });
});

it("a campaign proposes valid values of a feature's variables", () => {
  const scenario = platformWith(
    { ...X, validate: (x) => x > 4 },
    { name: "flag", type: "boolean", initial: false },
  );
  const drawn = Array.from({ length: 40 }, (_, level) => proposalAt(scenario, level));
  expect(new Set(drawn.map(({ target }) => target))).toEqual(new Set(["x", "flag"]));
  expect(drawn.filter(({ target, value }) => target === "x" && !(Number(value) > 4))).toEqual([]);
});

describe("a mistake names the feature and the field", () => {
  it.each<[object, string]>([
    [{ ...X, type: "real" }, "variable x: type must be one of float"],
    [{ ...X, name: "cacheTtl" }, "the name of a variable is"],
    [{ ...X, mesure: measure }, 'variable x: there is no field "mesure"; did you mean measure?'],
    [{ ...X, max: 0 }, "variable x: min must be below max"],
    [{ ...X, scale: "log" }, "variable x: a log scale needs min above 0"],
    [{ ...X, initial: 11 }, "variable x: the initial value does not fit"],
    [{ ...X, validate: () => "no" }, "variable x: validate refuses the initial value"],
    [{ ...X, samples: 3 }, "variable x: samples has no effect without measure"],
    [{ ...X, measure, samples: 0 }, "variable x: samples must be a whole number from 1"],
    [{ ...X, writers: ["admin"] }, "variable x: writers is a list"],
    [{ ...RETRY, conflictRule: "min" }, 'variable retry: conflictRule "min" needs'],
    [{ ...RETRY, initial: { at: new Map() } }, "variable retry: initial.at must be JSON data"],
  ])("in a definition: %#", (definition, message) => {
    expect(() => platformWith(definition as VariableDefinition)).toThrow(`feature own: ${message}`);
  });

  it("in a name", () => {
    expect(() => platformWith(X, X)).toThrow("feature own: variable x is defined twice");
    expect(() => platformWith({ ...X, name: "momentum" })).toThrow(
      'the platform and the feature own both have the variable "momentum"',
    );
    const features = ["a", "b"].map((id) => defineFeature({ id, variables: [X] }));
    expect(() => definePlatform({ features })).toThrow(
      'the feature a and the feature b both have the variable "x"',
    );
    expect(() => definePlatform({ features: ["servng"] })).toThrow("did you mean serving?");
  });

  it.each<[Partial<VariableDefinition>, string]>([
    [
      { measure: () => Number.NaN },
      "feature own: variable x: measure(9) must return a finite number; got NaN",
    ],
    [{ measure: () => JSON.parse("") }, "(in feature own: variable x: measure(9))"],
    [
      { candidates: () => ["3" as never] },
      "feature own: variable x: candidates(9) returned a value that does not fit",
    ],
  ])("in a run: %#", async (fields, message) => {
    const scenario = platformWith({ ...X, measure, trialEveryTasks: 1, ...fields } as VariableDefinition);
    await expect(runTuning(scenario, { until: "3s", parameters: { nodes: 1 } })).rejects.toThrow(message);
  });
});

it("a feature that does nothing leaves the hash, and built-in ones are added by id and by `with`", async () => {
  const start = (features: Parameters<typeof definePlatform>[0]["features"] = [], added = "") =>
    runTuning(definePlatform({ features }), { until: "1s", parameters: { with: added } });
  expect((await start([defineFeature({ id: "empty" })])).report.hash).toBe((await start()).report.hash);
  const { run } = await start([defineFeature({ id: "own" }), "serving"], "agent-memory");
  expect(run.world.scenario.features?.map(({ id }) => id).sort()).toEqual(["agent-memory", "own", "serving"]);
});
