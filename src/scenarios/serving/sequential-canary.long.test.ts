// The sequential test in the running scenario, on models whose error is known.

import { expect, test } from "vitest";
import { sendFromOutside } from "#beam/kernel/index.ts";
import { learningTaskOf, shapeFor, trainedModelOf } from "#mabeam/platform/index.ts";
import { layersOf, weightCount } from "#ml/learning/index.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { manifest } from "./manifest.ts";
import { MODEL_REGISTRY } from "./model/names.ts";
import { readRegistry } from "./readings.ts";

const LINES = Array.from({ length: 500 }, (_, x) => `${x + 0.5},${x < 250 ? "a" : "b"}`);

test("with the preset, models with twice the error are rolled back and equal ones promoted", () => {
  const given = { target: "class", warmUpTasks: 10_000, taskEveryMs: 2_000, trialEveryTasks: 0 };
  const traffic = { requestsPerSecond: 200, canaryPercent: 50, canaryRequests: 60 };
  const csv = ["x,class", ...LINES].join("\n");
  const run = openOnTable("serving", { ...given, ...traffic, ...manifest.scenarios[0].preset }, { csv });
  const { nodes, parameters, resources } = run.world;
  const task = learningTaskOf(parameters, resources);
  const shape = shapeFor(task.heldOut);
  const sorted = task.heldOut.features.toSorted();

  /** It takes the lowest rows of class b for a, and is measured so on the 100 validation rows. */
  const withErrors = (count: number): Float32Array => {
    const weights = new Float32Array(weightCount(shape));
    const [hidden, output] = layersOf(shape, weights);
    hidden.weights[0] = 1;
    hidden.biases[0] = -sorted[49 + count];
    output.weights[1] = 1;
    expect(trainedModelOf(task, weights, "").metrics["validation_accuracy"]).toBeCloseTo(1 - count / 100);
    return weights;
  };
  const release = (errors: number) => {
    const candidate = { source: "test", weights: withErrors(errors), score: null, delayUs: 0 };
    // A node's clock stands at its last event, and what it sends must not arrive in the past of another.
    const latest = nodes.reduce((a, b) => (b.nowUs > a.nowUs ? b : a));
    sendFromOutside(latest, MODEL_REGISTRY, ["command", ["deploy", candidate]], 0);
    do run.advance(run.world.nowUs + 500_000, Number.POSITIVE_INFINITY);
    while (readRegistry(nodes)?.canary !== null && run.world.nowUs < 120_000_000);
    return readRegistry(nodes)?.history.at(-1);
  };

  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  release(5);
  const promoted = { worse: 0, equal: 0 };
  const canaries = Array.from({ length: 10 }, (_, i) => {
    const kind = i < 5 ? "equal" : "worse";
    const record = release(kind === "equal" ? 5 : 10);
    if (record?.status !== "stable") return record;
    promoted[kind]++;
    if (kind === "worse") release(5);
    return record;
  });
  // Each verdict is wrong with a chance of a few percent. The threshold test promotes nine in ten of the worse models.
  expect(promoted.worse).toBeLessThanOrEqual(1);
  expect(promoted.equal).toBeGreaterThanOrEqual(4);
  for (const one of canaries) expect(one?.measured?.canary.scored).toBeLessThanOrEqual(1_000);
  expect(run.checks.firstViolation).toBeUndefined();
});
