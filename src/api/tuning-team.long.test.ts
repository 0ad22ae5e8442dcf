// Pooled evidence under liars and every protocol, and the probation of measured and training variables.

import { expect, test } from "vitest";
import { AGENT_BEHAVIOURS, PROTOCOLS } from "#mabeam/protocols/index.ts";
import { featureWith, liars, openTuned, workFeature } from "#testing/testkit/sim/tuned-platform.ts";

const TEN_AGENTS = { nodes: 2, agentsPerNode: 5 };
const searching = { trialEveryTasks: 2 };

/** Skipping the sync saves 10%, and one time in 50 costs 100 for a repair. */
const rareCost = featureWith({
  name: "skip_sync",
  type: "boolean",
  initial: false,
  measure: (skips, { random }) => (!skips ? 1 : random() < 0.02 ? 100 : 0.9),
  ...searching,
});

/** The cost rises with the value. Noise is not the same for two values. */
const slope = (name, more = {}) => ({
  name,
  type: "float",
  min: 0,
  max: 1,
  initial: 0.5,
  measure: (x, { random }) => 1 + x + (0.1 + x) * (random() - 0.5),
  ...more,
});

test("a rare large cost is not proposed, and is rolled back when it is forced", async () => {
  const faults = ["at 8 s: force skip_sync = true", "at 19 s: propose skip_sync = false"];
  const { at, until } = await openTuned([rareCost], { parameters: TEN_AGENTS, faults });
  expect(at(7.9).values.skip_sync).toBe(false);
  const { states } = at(8.3);
  expect(states.at(-1)).toBe("active");
  until(18, ({ values }) => values.skip_sync === false);
  const end = at(22);
  expect(end.states).toEqual([...states.slice(0, -1), "rolled_back"]);
  expect(end.refusals).toEqual(["skip_sync is false already"]);
});

test("agents do not return to a value that a user has rolled back", async () => {
  const feature = featureWith({
    name: "fast",
    type: "boolean",
    initial: false,
    measure: (is) => (is ? 1 : 2),
    ...searching,
  });
  const { at } = await openTuned([feature], { parameters: { nodes: 3 }, faults: "at 6 s: roll back fast" });
  expect(at(6).values.fast).toBe(true);
  expect(at(14)).toMatchObject({ values: { fast: false }, states: ["settled"] });
});

test.each([
  [4, "refused", [], "search worse"],
  [2, "refused", [], "search worse"],
  [1, "refused, although that one is 2 s late", liars(1, "delayed"), "search worse"],
  [
    1,
    "rolled back when forced, although that one is 2 s late",
    [...liars(1, "delayed"), "at 1500 ms: force short_timeout = true"],
    "probation harmful",
  ],
])("a small gain that costs %i agents a hundredfold is %s", async (harmed, _title, faults, result) => {
  const measure = (isShort, { agentIndex }) => (!isShort ? 1 : agentIndex < harmed ? 100 : 0.99);
  const feature = featureWith({
    name: "short_timeout",
    type: "boolean",
    initial: false,
    measure,
    ...searching,
  });
  const { values, results } = (await openTuned([feature], { parameters: TEN_AGENTS, faults })).at(10);
  expect(results).toContain(result);
  expect(values.short_timeout).toBe(false);
});

test.each(AGENT_BEHAVIOURS.filter((one) => one !== "correct"))(
  "three %s agents of ten swing no verdict",
  async (behaviour) => {
    const faults = [
      ...liars(3, behaviour),
      "at 2 s: propose good = 0.3",
      "at 2 s: propose bad = 0.7",
      "at 2 s: propose learning_rate = 0.00001",
    ];
    const { until } = await openTuned([featureWith(slope("good"), slope("bad"))], {
      parameters: TEN_AGENTS,
      faults,
    });
    const { states, trials } = until(
      12,
      (moment) =>
        moment.states.length === 3 && !moment.states.includes("open") && moment.states[0] === "settled",
    );
    expect(states).toEqual(["settled", "rejected", "rejected"]);
    const verdictOn = (name) => trials.find(({ values }) => name in values).verdict;
    expect(["good", "bad", "learning_rate"].map(verdictOn)).toEqual(["better", "worse", "worse"]);
  },
);

test.each(PROTOCOLS)("%s decides a measured, a training and a live variable", async (protocol) => {
  const faults = [
    "at 2 s: propose x = 0.1",
    "at 2 s: propose learning_rate = 0.05",
    "at 2 s: propose size = 10",
  ];
  const { until } = await openTuned([featureWith(slope("x")), workFeature()], {
    parameters: { nodes: 4, protocol },
    faults,
  });
  const { states, values } = until(
    12,
    (moment) =>
      moment.states.length === 3 && moment.states.every((one) => one !== "open" && one !== "accepted"),
  );
  expect(states).toEqual(Array(3).fill(expect.stringMatching(/^(active|settled)$/)));
  expect(values.x).toBeLessThan(0.5);
  expect(values.learning_rate).toBeGreaterThan(0.01);
  expect(values.size).toBe(10);
});

test("a probation ends although a variable that its measure reads never rests", async () => {
  const measure = (x, { random, variables }) => 1 + variables.other + x * random();
  const feature = featureWith(slope("x", { measure, samples: 40 }), {
    name: "other",
    type: "integer",
    min: 0,
    max: 99,
    initial: 0,
  });
  const writes = Array.from({ length: 24 }, (_, at) => `at ${2.5 + at} s: propose other = ${at + 1}`);
  const { until } = await openTuned([feature], {
    parameters: { nodes: 1, agentsPerNode: 2 },
    faults: ["at 2 s: force x = 0.4", ...writes],
  });
  expect(until(26, ({ states }) => states[0] === "settled").results).toEqual(["probation harmless"]);
});

const RUIN = "learning_rate = 1 together with momentum = 0.99";
const TRAINING = { examplesPerTask: 1_024, taskEveryMs: 750, learningRate: 0.05, momentum: 0.9 };

test.each([
  [
    "six colluders pass it",
    { nodes: 5, agentsPerNode: 2 },
    [...liars(6, "colluding", 7), `at 8 s: propose ${RUIN}`, ...liars(6, "correct", 10)],
  ],
  [
    "every node loses its leader",
    { nodes: 3 },
    [`at 8 s: force ${RUIN}`, ...[1, 2, 3].map((node) => `at 8.6 s: kill n${node}:consensus`)],
  ],
  [
    "a node crashes and an agent joins",
    { nodes: 5 },
    [`at 8 s: force ${RUIN}`, "at 8.2 s: add an agent on n2", "at 8.8 s: crash n1 for 2 s"],
  ],
  ["two nodes are cut off", { nodes: 5 }, [`at 8 s: force ${RUIN}`, "at 8.5 s: cut off n1, n2 for 4 s"]],
  [
    "tasks are rare",
    { nodes: 3, taskEveryMs: 750 },
    ["at 7 s: configure agents.task_interval_ms = 6000", `at 8 s: force ${RUIN}`],
  ],
])("a ruinous change is undone with its model when %s", async (_title, size, faults) => {
  const { at } = await openTuned([], { parameters: { ...TRAINING, ...size }, faults });
  const { accuracy } = at(7.9);
  expect(accuracy).toBeGreaterThan(0.85);
  const end = at(18);
  expect(end).toMatchObject({ states: ["rolled_back"], values: { learning_rate: 0.05, momentum: 0.9 } });
  expect(end.accuracy).toBeGreaterThan(accuracy - 0.02);
  expect(end.alerts.map(({ rule }) => rule)).toContain("change_rolled_back");
});
