// @module-tag slow

import { expect, test } from "vitest";
import { differenceOf } from "#analysis/compare/difference.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";

const SMALL = { nodes: 1, agentsPerNode: 3, phaseMs: 100, rounds: 2 };

function summaryAt(run, seconds) {
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  const { world } = run;
  const hash = world.hash();
  const summary = world.scenario.summarize(world.nodes, world);
  expect(world.hash()).toBe(hash);
  return summary;
}

test.each([
  ["sex", "accuracy"],
  ["body_mass_g", "r2"],
])("the platform's report on %s scores the model that it exports", (target, metric) => {
  const run = openOnTable("platform", { nodes: 1, target });
  expect(summaryAt(run, 0).report).toBeNull();
  const { report, baselines } = summaryAt(run, 3);
  const exported = run.world.scenario.trainedModel(run.world.nodes, run.world).value;
  expect(report).toMatchObject({ model: exported.source, metric, split: "validation" });
  expect(Math.max(0, report.score.value)).toBeCloseTo(exported.metrics[`validation_${metric}`], 5);
  expect(baselines).toEqual({ metric, ...report.baselines });
  expect(baselines.linear.low).toBeGreaterThan(baselines.dummy.high);
  expect(differenceOf(run, run)[0].title).toContain(metric === "r2" ? "R²" : "accuracy");
});

test("AutoML headlines its pipeline, and reads the test rows only after the search has", () => {
  const given = { ...SMALL, target: "body_mass_g" };
  const held = summaryAt(openOnTable("automl", { ...given, holdTest: true }), 4);
  expect([held.report.split, held.automl.exported.split]).toEqual(["validation", "validation"]);
  expect(held.report.score.value).toBeCloseTo(held.automl.best.validationScore, 3);
  const { report, automl } = summaryAt(openOnTable("automl", given), 4);
  expect(automl.exported).toMatchObject({
    pipeline: automl.best.pipeline,
    split: "test",
    score: automl.testScore,
  });
  expect(report.split).toBe("test");
  expect(report.importance[0].value).toBeGreaterThan(0.05);
  expect(report.score.value).toBeCloseTo(automl.testScore, 3);
});

test("AutoML says that it fits on a sample, and that it has learned nothing from noise", () => {
  const noise = (row, factor) => ((row * row * factor) % 10_007) / 100;
  const lines = Array.from({ length: 3_000 }, (_, row) => `${noise(row, 31)},${noise(row, 7_919 + row)}`);
  const run = openOnTable(
    "automl",
    { ...SMALL, rounds: 1, target: "y" },
    { csv: `x,y\n${lines.join("\n")}` },
  );
  const { report, automl } = summaryAt(run, 8);
  expect(report.notes).toContain(
    "The pipeline is fitted on a random sample of 2000 of the 2100 training rows.",
  );
  expect(report.verdict.tone).toBe("bad");
  expect(automl.testScore).toBe(0);
  expect(automl.exported.score).toBeLessThan(0);
});
