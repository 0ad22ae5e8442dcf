// What the pages show while the controller follows the load: the value in force, its path, and the range.

import { expect, test } from "vitest";
import {
  readControl,
  readMoves,
  readProposals,
  readTeam,
  readTuning,
  WARNING_TEXTS,
} from "#mabeam/platform/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { inspectVariable } from "#worker/views/inspect-variable.ts";
import { readVariableTrack } from "../../overview/view/variable-track.ts";
import { createSearchReading } from "../../shared/view/search-reading.ts";
import { renderVariable, variableRows } from "../../telemetry/view/variable-rows.ts";
import { createTuningView } from "./tuning-view.ts";

const SIZE = "inference_batch_size";
const SERVICE = {
  ...SMALL_SERVICE,
  with: "serving",
  approvedRange: "declared",
  trialEveryTasks: 4,
  examplesPerTask: 16,
  requestsPerSecond: 60,
  trafficPattern: "steady",
};

function surge(...plan: readonly string[]) {
  const { run } = playFeatures(
    SERVICE,
    ["at 5 s: generate 500 inference requests per second", ...plan].join("\n"),
  );
  const at = (seconds: number, params = {}) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    return createTuningView().render(run, { playing: false }, params).data;
  };
  return { run, at };
}

test("every page has the controller's value, and none offers the range as a variable", () => {
  const { run, at } = surge();
  const { variable, variables, path, approved, evidence, intervention } = at(8.2);
  const { nodes } = run.world;
  const { value } = readControl(nodes, SIZE);
  const agreed = readTeam(nodes).variables[SIZE].value;
  expect(value).toBeGreaterThan(agreed);
  expect([variable.value, path.at(-1).value, intervention]).toEqual([value, value, null]);
  expect(path.flatMap(({ moves }) => moves.map((move) => move.value))).toEqual(
    readMoves(nodes).map((move) => move.value),
  );
  expect(approved).toMatchObject([{ sign: 1, bound: 32, toS: null }]);
  expect(evidence).toMatchObject({ step: path.at(-1).id, proposal: approved[0].proposal, search: null });
  expect(evidence.pause).toBe(`No trials run while the controller holds its value of ${value}.`);

  expect(readVariableTrack(run, { variable: SIZE })).toMatchObject({ value, previous: agreed });
  expect(createSearchReading()(run, { variable: SIZE }).search.base).toEqual({
    place: [value],
    isCurrent: true,
  });
  const rows = variableRows(run, {});
  const row = renderVariable(
    run,
    rows.find((one) => one.variable.spec.name === SIZE),
    run.samples,
  );
  expect(row.variable.changes.at(-1).value).toBe(value);
  expect(row.lines[0].values.at(-1)).toBeGreaterThan(agreed);
  const facts = inspectVariable({ run, driving: { playing: false }, params: {} }, SIZE).facts.slice(0, 2);
  expect(facts.map((fact) => Number.parseInt(fact.value, 10))).toEqual([value, agreed]);
  const offered = [...variables.map(({ name }) => name), ...rows.map((one) => one.variable.spec.name)];
  expect(Object.keys(readTeam(nodes).variables).filter((name) => !offered.includes(name))).toEqual([
    `${SIZE}.up_to`,
  ]);

  const adopted = at(20).path.find(({ cause }) => cause === "adopted");
  expect(at(20, { decision: adopted.id }).evidence).toMatchObject({ step: adopted.id, search: null });
}, 120_000);

test("a freeze keeps the controller's value, and is the user's only change", () => {
  const { path, variable, intervention } = surge(`at 8 s: freeze ${SIZE}`).at(9);
  expect(path.slice(-2)).toMatchObject([
    { cause: "controller", value: variable.value },
    { cause: "pinned", value: variable.value },
  ]);
  expect(intervention.kind).toBe("freeze");
}, 120_000);

test("a withdrawn range ends in the plot, and the line returns to the agreed value", () => {
  const { path, approved, variable, intervention } = surge(`at 7.5 s: force ${SIZE}.up_to = 1`).at(8.1);
  expect(approved[0].toS).toBeCloseTo(7.5, 0);
  expect(path.at(-1)).toMatchObject({ value: variable.value, moves: [{ cause: "released" }] });
  expect(intervention).toBeNull();
}, 120_000);

test("the guard's undo is a step with its warning, and the pause after it has its reason", () => {
  const plan = `at 3 s: force ${SIZE} = 6\nat 12 s: slow every machine by 4 for 20 s`;
  const { run } = playFeatures({ ...SERVICE, approvedRange: "learnt", maxBatchSize: 4 }, plan);
  const isUndone = () => readTuning(run.world.nodes).rollbacks.some(({ cause }) => typeof cause === "string");
  while (!isUndone() && run.world.nowUs < 20_000_000)
    run.advance(run.world.nowUs + 250_000, Number.POSITIVE_INFINITY);
  run.advance(run.world.nowUs + 50_000, Number.POSITIVE_INFINITY);
  const read = (params = {}) => createTuningView().render(run, { playing: false }, params).data;
  const { path, variable, evidence } = read();
  expect(path.at(-1)).toMatchObject({ cause: "undo", value: variable.value });
  expect(evidence.pause).toMatch(/the guard/);
  const [{ undoneBy }] = readProposals(run.world.nodes, 1, path.at(-1).proposal);
  expect(evidence.status.text).toContain(WARNING_TEXTS[undoneBy]);
  expect(read({ decision: path.at(-1).id }).evidence.reason).toContain(WARNING_TEXTS[undoneBy]);
}, 120_000);
