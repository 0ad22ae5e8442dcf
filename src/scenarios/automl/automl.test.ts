// @module-tag slow

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { ok } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { taskOf } from "#mabeam/platform/index.ts";
import { readRounds } from "#mabeam/rounds/index.ts";
import { readTableTask } from "#ml/tables/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { platformPreset } from "../platform/index.ts";
import { FEATURE } from "./feature.ts";
import { AUTOML } from "./model/names.ts";
import { fitPipeline, fullSplitOf, measure } from "./model/pipeline.ts";
import { resultsOf } from "./model/search.ts";
import { getSplit } from "./model/splits.ts";
import { summarizeSearch } from "./readings.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";
import { readBestPipeline } from "./trained-model.ts";

const QUICK = { nodes: 1, agentsPerNode: 5, phaseMs: 200 };

function at(run, seconds) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return summarizeSearch(run.world.nodes);
}

test("a search of the digits survives a failover and a change to auctions, and ends with a test score", () => {
  const inputs = scriptOf(
    "at 2 s: select pipelines by auction\nat 2 s: search for 4 rounds",
    ALL_ACTIONS.specs,
  );
  const run = openRun("automl", 1, { inputs });
  const early = at(run, 3);
  expect(early.testScore).toBeNull();
  giveInput(run.world, { kind: "crash_node", target: early.coordinator });
  const { phase, rounds, best, testScore } = at(run, 18);
  expect(phase).toBe("done");
  expect(rounds.map(({ selection }) => selection)).toEqual(["vote", "auction", "auction", "auction"]);
  expect(best.validationScore).toBe(Math.max(...rounds.map(({ validationScore }) => validationScore)));
  expect(rounds.flatMap(({ candidates }) => candidates).some(({ parentRound }) => parentRound !== null)).toBe(
    true,
  );
  expect(testScore).toBeGreaterThan(0.88);
});

test.each([
  ["species", "accuracy", 0.9],
  ["body_mass_g", "r2", 0.75],
])("finds a pipeline for the penguins' %s", (target, metric, least) => {
  const search = at(openOnTable("automl", { ...QUICK, target }), 4);
  expect(search.metric).toBe(metric);
  expect(search.testScore).toBeGreaterThan(least);
});

test("gradient boosting learns from every training row, and is served and exported", () => {
  const lines = Array.from({ length: 3_000 }, (_, row) => {
    const [hour, load] = [row % 24, (37 * row) % 101];
    return `${hour},${load},${(hour % 8 === 1 ? 300 : 0) + 2 * load + (row % 7)}`;
  });
  const csv = ["hour,load,riders", ...lines].join("\n");
  const given = { ...QUICK, target: "riders", types: "hour:number", rounds: 2, trialEveryTasks: 0 };
  const run = openOnTable("automl", { ...given, with: "serving" }, { csv, seed: 2 });
  const { best, testScore } = at(run, 8);
  expect(best.pipeline).toContain("gradient boosting");
  expect(testScore).toBeGreaterThan(0.95);
  const { nodes, scenario } = run.world;
  const task = taskOf(nodes[0]);
  const [{ pipeline }] = resultsOf(readRounds(nodes, AUTOML).agreed.value);
  const rows = getSplit(nodes[0], fullSplitOf(pipeline));
  expect([rows.rows, getSplit(nodes[0], "train").rows]).toEqual([task.train.rows, 2_000]);
  expect(measure(pipeline, rows, task.heldOut).score).toBe(best.validationScore);
  const served = scenario.trainedModel(nodes, run.world).value;
  expect(served.source).toContain(best.pipeline);
  const layers = fitPipeline(pipeline, rows, task.heldOut).layers();
  expect(served.layers).toEqual(layers);
  expect(readBestPipeline(nodes, run.world).value.layers).toEqual(layers);
});

test("other test rows change the test score and nothing before it", () => {
  const scrambling = (bytes, settings) => {
    const { heldOut, ...task } = readTableTask(bytes, settings).value;
    const from = Math.ceil(heldOut.rows / 2) * heldOut.featureCount;
    return ok({
      ...task,
      heldOut: { ...heldOut, features: heldOut.features.map((x, i) => (i < from ? x : -x)) },
    });
  };
  const given = { ...QUICK, target: "species", rounds: 2, trialEveryTasks: 1 };
  const [clean, scrambled] = [{}, { reader: scrambling }].map((options) =>
    openOnTable("automl", given, options),
  );
  let seconds = 1;
  while (seconds < 5 && at(clean, seconds).phase !== "test") seconds += 0.125;
  expect(at(scrambled, seconds).phase).toBe("test");
  expect(scrambled.world.hash()).toBe(clean.world.hash());
  expect(at(scrambled, 5).testScore).toBeLessThan(at(clean, 5).testScore - 0.3);
});

test("another agent trains the winner if its proposer cannot afford the fit", () => {
  const isFullFit = (message) => message?.[2]?.payload?.kind === "result";
  const role = { mayCompute: (_ctx, { spec }, { message }) => spec.index === 2 || !isFullFit(message) };
  const budget = { id: "budget", title: "Budget", summary: "", cluster: () => ({ role }) };
  const scenario = platformPreset({ features: [FEATURE, budget] });
  const given = { ...QUICK, agentsPerNode: 3, rounds: 2, trialEveryTasks: 0 };
  expect(at(new Run({ ...optionsFor("automl", 1, given), scenario }), 8).phase).toBe("done");
});

test("a table without room for a test split is refused", () => {
  const csv = ["x,y", ...Array.from({ length: 10 }, (_, i) => `${i % 4}.5,${i % 2 ? "a" : "b"}`)].join("\n");
  expect(() => openOnTable("automl", { target: "y" }, { csv })).toThrow("too small for a test split");
});

test.each(SEEDED_BUGS)("$checker finds $id", ({ id, checker }) => {
  const run = openRun("automl", 1, { defects: [id] });
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
