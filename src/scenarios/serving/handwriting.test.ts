// @module-tag slow
// `change the handwriting`: the data drift, from the plan line to the model that is served.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { checkAction } from "#beam/world/check-action.ts";
import { readAccuracy, readAgents, readAlertHistory, readPredictions } from "#mabeam/platform/index.ts";
import { runCli } from "#testing/testkit/released.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { readRegistry } from "./readings.ts";
import { createPredictionReading } from "./view/prediction.ts";

const PENGUINS = fileURLToPath(new URL("../../ml/learning/data/penguins.csv", import.meta.url));
const SMALL = {
  nodes: 3,
  agentsPerNode: 1,
  trialEveryTasks: 0,
  learningRate: 0.1,
  batchSize: 16,
};

const folder = mkdtempSync(join(tmpdir(), "mabeam-handwriting-"));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ["serving", { taskEveryMs: 250, examplesPerTask: 192, warmUpTasks: 12 }],
  ["federated+serving", { roundMs: 250, stragglers: 0, alpha: 100 }],
])("with %s, accuracy drops, training recovers it, and a release follows", (features, given) => {
  const plan = "at 4.5 s: crash n3 for 1 s\nat 5 s: change the handwriting";
  const { run, summaryAt } = playFeatures(
    {
      ...SMALL,
      ...given,
      with: features,
      requestsPerSecond: 100,
      canaryPercent: 50,
      canaryRequests: 20,
      canaryTest: "threshold",
    },
    plan,
  );
  const { nodes } = run.world;
  const readCard = createPredictionReading();
  const drawn = () => [
    readPredictions(nodes, "agent_01").samples[0].pixels,
    readCard(run).inputs.examples[0].values,
  ];
  summaryAt(4.9);
  const [before, upright] = [readRegistry(nodes).stable, drawn()];
  expect(before.score).toBeGreaterThan(0.85);

  const lowest = { own: 1, control: 1, served: 1 };
  for (let tenths = 51; tenths < 110; tenths++) {
    summaryAt(tenths / 10);
    const { accuracy, baseline } = readAccuracy(nodes);
    lowest.own = Math.min(lowest.own, accuracy.mean);
    lowest.control = Math.min(lowest.control, baseline.mean);
    lowest.served = Math.min(lowest.served, readRegistry(nodes).stable.score);
  }
  for (const score of Object.values(lowest)) expect(score).toBeLessThan(0.8);
  for (const [at, pixels] of drawn().entries()) expect(pixels).not.toEqual(upright[at]);
  for (const { accuracy } of readAgents(nodes)) expect(accuracy).toBeGreaterThan(0.85);
  const { stable, history } = readRegistry(nodes);
  expect(stable.score).toBeGreaterThan(0.8);
  // The gateways have served the slanted digits, of which an upright model misreads many.
  const errors = history.flatMap(({ measured }) =>
    measured ? measured.stable.errorSum / measured.stable.scored : [],
  );
  expect(Math.max(...errors)).toBeGreaterThan(0.3);
  summaryAt(14);
  expect(readAlertHistory(nodes).filter(({ rule }) => rule === "served_accuracy")).toMatchObject([
    {
      firedAtUs: expect.toSatisfy((us) => us > 5_000_000 && us < 8_000_000),
      resolvedAtUs: expect.any(Number),
    },
  ]);
  expect(run.checks.firstViolation).toBeUndefined();
});

test("it holds on a node that was down and restarts alone, ends with its duration, and is rewound", () => {
  const plan = "at 0.1 s: crash n1 for 1 s\nat 0.1 s: cut off n1\nat 0.5 s: change the handwriting for 1 s";
  const { run, summaryAt } = playFeatures({ ...SMALL, with: "serving" }, plan);
  const example = () => createPredictionReading()(run).inputs.examples[0].values;
  const refusalOf = (kind) => checkAction(run.world, { kind, target: "network" });
  summaryAt(0.4);
  const [upright, capture] = [example(), run.capture()];
  expect(refusalOf("restore_handwriting")).toBe("the handwriting is the original one");
  summaryAt(1.4);
  expect(example()).not.toEqual(upright);
  expect(refusalOf("change_handwriting")).toBe("the handwriting has already changed");
  run.restore(capture);
  expect(example()).toEqual(upright);
  summaryAt(1.6);
  expect(example()).toEqual(upright);
});

test("with a user's table the plan is refused", async () => {
  const options = ["--data", PENGUINS, "--target", "species"];
  const plan = join(folder, "plan.txt");
  writeFileSync(plan, "at 1 s: Change the handwriting.\n");
  const { exitCode, stderr } = await runCli("run", "platform", "--faults", plan, "--until", "2s", ...options);
  expect(exitCode).toBe(2);
  expect(stderr).toContain("only the digits have a handwriting");
});
