import { expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { journalOf } from "#beam/world/journal.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { readAccuracy, readAgentStates } from "#mabeam/platform/index.ts";
import { pixelsOf } from "#ml/drawing.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { readRegistry, summarizeServing } from "../readings.ts";
import { createPredictionReading } from "../view/prediction.ts";
import { statusOf } from "./prediction-card.tsx";

const target = "network";
const request = JSON.stringify(
  pixelsOf([
    [
      [20, 20],
      [80, 20],
      [45, 90],
    ],
  ]),
);
/** Without votes, the team has to start with the optimiser that they would choose. */
const SMALL = { nodes: 3, agentsPerNode: 1, trialEveryTasks: 0, initialOptimiser: "adam" };

function landing(seed: number, more = {}) {
  return new Run(optionsFor(DEFAULT_SCENARIO.id, seed, { ...DEFAULT_SCENARIO.preset, ...more }));
}

function advance(run, seconds: number) {
  run.advance(run.world.nowUs + seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return createPredictionReading()(run).watched;
}

test.each([1, 2, 42])(
  "on the landing page accuracy rises by ten points within two seconds (seed %i)",
  (seed) => {
    const run = landing(seed);
    advance(run, 2);
    expect(readAccuracy(run.world.nodes).accuracy.mean).toBeGreaterThan(
      run.samples[0].custom.accuracy.mean + 0.1,
    );
  },
);

test("one input is answered by ever better models, also while the leader's node is down", () => {
  const run = landing(42);
  advance(run, 0.1);
  giveInput(run.world, { kind: "watch_prediction", target, request });
  const { first, answer } = advance(run, 9);
  expect(answer.result).toBe("7");
  expect(answer.servedBy.version).toBeGreaterThan(first.servedBy.version + 1);
  const { history } = readRegistry(run.world.nodes);
  const scoreOf = ({ servedBy }) => history.find(({ version }) => version === servedBy.version).score;
  expect(scoreOf(answer)).toBeGreaterThan(history[0].score + 0.2);
  expect(scoreOf(answer)).toBeGreaterThan(scoreOf(first) + 0.1);
  const leader = run.world.nodes[readLeader(run.world.nodes).process.pid.node].name;
  giveInput(run.world, { kind: "crash_node", target: leader });
  const nodes = new Set();
  for (let step = 0; step < 12; step++) {
    const watched = advance(run, 0.25);
    expect(statusOf(watched, true).tone).toBe("good");
    if (step > 8) nodes.add(watched.answer.servedBy.node);
  }
  expect(nodes).not.toContain(leader);
  expect(summarizeServing(run.world.nodes).lastSecond).toMatchObject({ failed: 0 });
  expect(run.notes).toHaveLength(2);
});

test("a label changes the served answer, reaches the control too, and replays", () => {
  const run = landing(1, SMALL);
  advance(run, 0.1);
  giveInput(run.world, { kind: "watch_prediction", target, request });
  expect(advance(run, 8).answer.result).not.toBe("4");
  giveInput(run.world, { kind: "label_example", target, request, label: "4" });
  // Traffic is quiet meanwhile, so a canary takes long to collect its answers.
  expect(advance(run, 26)).toMatchObject({ label: "4", answer: { result: "4" } });
  for (const { learnt } of readAgentStates(run.world.nodes).values())
    expect(learnt.control.model.weights).toEqual(learnt.model.weights);
  const options = optionsFor(DEFAULT_SCENARIO.id, 1, { ...DEFAULT_SCENARIO.preset, ...SMALL });
  const replay = new Run({ ...options, inputs: journalOf(run.world).inputs });
  advance(replay, 34.1);
  expect(replay.world.hash()).toBe(run.world.hash());
});

test("the request outlives a node, and silence is reported", () => {
  const run = landing(1, SMALL);
  advance(run, 2);
  giveInput(run.world, { kind: "watch_prediction", target, request });
  advance(run, 0.2);
  giveInput(run.world, { kind: "crash_node", target: "n1" });
  expect(statusOf(advance(run, 4), true).tone).toBe("good");
  giveInput(run.world, { kind: "suspend_process", target: "n4:inference_client" });
  expect(statusOf(advance(run, 4), true).text).toContain("No answer");
});

test.each([
  [`label '${request}' as 12`, 'the model has no class "12"'],
  ["label '[1, 2]' as 3", "needs shape"],
])("a label that does not fit is refused with its cause", (words, cause) => {
  const options = optionsFor("serving", 1, { ...SMALL, requestsPerSecond: 0 });
  const run = new Run({ ...options, inputs: scriptOf(`at 1200 ms: ${words}`, ALL_ACTIONS.specs) });
  advance(run, 1.5);
  expect(describeOutcome(run, run.notes.at(-1)).text).toContain(cause);
  expect(readRegistry(run.world.nodes).labelled).toBeUndefined();
});

test("a labelled row moves a regression towards its value", () => {
  const lines = Array.from({ length: 300 }, (_, i) => `${i % 30},${(i * 7) % 11},${2 * (i % 30) + 0.5}`);
  const { with: _with, ...preset } = DEFAULT_SCENARIO.preset;
  const run = openOnTable(
    "serving",
    { ...preset, ...SMALL, learningRate: 0.03, momentum: 0.5, target: "y" },
    { csv: ["a,b,y", ...lines].join("\n") },
  );
  advance(run, 0.1);
  const row = JSON.stringify({ a: 15, b: 40 });
  giveInput(run.world, { kind: "watch_prediction", target, request: row });
  const before = Number(advance(run, 6).answer.result);
  giveInput(run.world, { kind: "label_example", target, request: row, label: before + 30 });
  expect(Number(advance(run, 8).answer.result)).toBeGreaterThan(before + 15);
});
