// @module-tag slow

import { describe, expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { journalOf, parseJournal } from "#beam/world/journal.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { campaignSetup } from "#catalog/seeded-bug-setup.ts";
import { learningTaskOf, readServerState } from "#mabeam/platform/index.ts";
import { applyLayers } from "#ml/learning/index.ts";
import { columnFeeds, expectClose, runOnnx } from "#testing/testkit/onnx-oracle.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { exportOf } from "#worker/run-export.ts";
import { largestOf } from "./model/measurement.ts";
import { parseRequest, requestBody } from "./model/protocol.ts";
import { readExchanges, readRegistry, summarizeServing, takeServingSample } from "./readings.ts";
import { SEEDED_BUGS } from "./seeded-bugs.ts";
import { createServingView } from "./view/serving-view.ts";

function advance(run, seconds: number) {
  run.advance(run.world.nowUs + seconds * SECOND_US, Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation).toBeUndefined();
  return summarizeServing(run.world.nodes);
}

function open(plan = "", parameters = {}, more = {}) {
  return new Run({
    ...optionsFor("serving", 1, parameters),
    inputs: scriptOf(plan, ALL_ACTIONS.specs),
    ...more,
  });
}

function ask(run, request: unknown) {
  giveInput(run.world, { kind: "infer", target: "network", request: JSON.stringify(request) });
  return advance(run, 0.3).responses.at(-1);
}

describe("releases", () => {
  test("better models are promoted without a failed request", () => {
    const run = open();
    const { promotions, failed, versions } = advance(run, 14);
    expect({ failed, isPromoted: promotions > 0 }).toEqual({ failed: 0, isPromoted: true });
    expect(versions.find(({ status }) => status === "stable").score).toBeGreaterThan(versions[0].score);
    const { rules, replicas, lastSecond } = createServingView().render(run, {}, {}).data;
    expect(replicas).toHaveLength(6);
    expect(lastSecond.p95Ms).toBeLessThan(rules.latencyObjectiveMs);
  });

  test.each([
    ["bad", /^error/],
    ["slow", /^late responses/],
  ])("a %s version is rolled back within 3 s, and no request fails", (flaw, reason) => {
    const run = open(`at 4 s: deploy a ${flaw} model`);
    const { versions, stable, failed } = advance(run, 7);
    expect(describeOutcome(run, run.notes.at(-1)).text).toContain("was rolled back");
    expect(versions.find(({ score }) => score === null)).toMatchObject({
      status: "rolled_back",
      reason: expect.stringMatching(reason),
    });
    expect({ stable, failed }).toEqual({ stable: 1, failed: 0 });
  });

  test("a corrupt version and an early request are refused with their cause", () => {
    const run = open("at 4 s: deploy a corrupt model");
    advance(run, 1);
    expect(ask(run, new Array(64).fill(0))).toEqual({
      status: 503,
      body: { error: "no node has a model ready yet" },
    });
    expect(advance(run, 3.2).versions.filter(({ score }) => score === null)).toEqual([]);
    expect(readServerState(run.world.nodes[0], "model_registry").refusal).toBe(
      "the model has 1205 weights, but this network needs 2410",
    );
  });

  test("a bad version that the user promotes shows in the error, and can be withdrawn", () => {
    const run = open(
      "at 4 s: deploy a bad model\nat 4.2 s: promote the canary\nat 6.2 s: withdraw the newest model\nat 6.21 s: withdraw the newest model",
    );
    advance(run, 6.1);
    expect(takeServingSample(run.world.nodes).stable.error).toBeGreaterThan(0.8);
    expect(advance(run, 0.5).stable).toBe(1);
  });
});

describe("traffic", () => {
  test("no request fails when replicas are killed, and only those under way when a node is", () => {
    const run = open(
      "at 4 s: kill n1:stable_replica\nat 4.5 s: kill n1:canary_replica\nat 5 s: suspend n2:stable_replica for 2 s\nat 8 s: kill n3",
    );
    expect(advance(run, 7.99).failed).toBe(0);
    const { failed, failures } = advance(run, 0.2);
    expect([failed, failures.connection]).toEqual([2, 2]);
    expect(advance(run, 2.8)).toMatchObject({
      failed,
      lastSecond: { succeeded: expect.toSatisfy((count) => count > 20) },
    });
  });

  test("load makes larger batches, and the guard sheds what is too much", () => {
    const run = open("at 3 s: generate 1500 inference requests per second");
    const { meanBatchSize, lastSecond, headroom } = advance(run, 6.1);
    expect(meanBatchSize).toBeGreaterThan(4);
    expect(lastSecond.failed).toBeGreaterThan(0);
    const capacity = 1_500 * headroom;
    expect(capacity).toBeGreaterThan(700);
    expect(lastSecond.succeeded).toBeGreaterThan(0.95 * capacity);
  });

  test("hung gateways show as no traffic, and the user's request times out", () => {
    const run = open([1, 2, 3].map((n) => `at 4 s: suspend n${n}:inference_gateway`).join("\n"));
    advance(run, 4.1);
    ask(run, [1]);
    expect(advance(run, 4)).toMatchObject({ lastSecond: { succeeded: 0 }, responses: [{ status: 504 }] });
  });
});

describe("requests", () => {
  test("a digit gets a V2 response, and its journal replays it", () => {
    const run = open();
    advance(run, 4);
    const { values } = createServingView().render(run, {}, {}).data.prediction.inputs.examples[0];
    const { layers } = run.world.scenario.trainedModel(run.world.nodes, run.world).value;
    const label = largestOf(
      applyLayers(
        layers,
        values.map((pixel) => pixel / 16),
      ),
    );
    expect(ask(run, values)).toMatchObject({
      status: 200,
      body: {
        model_name: "digits",
        model_version: "1",
        outputs: [
          { name: "label", shape: [1], data: [label] },
          { name: "probabilities", shape: [1, 10] },
        ],
      },
    });
    expect(describeOutcome(run, run.notes.at(-1)).text).toBe(`The model predicted ${label}.`);
    const { inputs } = parseJournal(JSON.stringify(journalOf(run.world)), run.world.actions).value;
    const replay = open("", {}, { inputs });
    replay.advance(run.world.nowUs, Number.POSITIVE_INFINITY);
    expect(readExchanges(replay.world.nodes)).toEqual(readExchanges(run.world.nodes));
  });

  const pixels = { name: "pixels", shape: [1, 64], datatype: "FP32", data: new Array(64).fill(0) };
  test.each([
    ["{oops", "not valid JSON"],
    ["null", 'needs "inputs"'],
    [{ inputs: [] }, '"pixels" is absent'],
    [{ inputs: [7] }, "each input needs"],
    [{ inputs: [pixels, pixels] }, "given twice"],
    [{ inputs: [{ ...pixels, name: "image" }] }, 'no input "image"; it takes "pixels"'],
    [{ inputs: [{ ...pixels, shape: [2, 64] }] }, "shape [2, 64] but 64 values"],
    [{ inputs: [{ ...pixels, datatype: "TEXT" }] }, "unsupported datatype"],
    [{ inputs: [{ ...pixels, shape: [17, 64], data: new Array(17 * 64).fill(0) }] }, "at most 16 rows"],
    [new Array(64).fill(255), "from 0 to 16"],
  ])("bad request %#", (request, error) => {
    const { parameters, resources } = optionsFor("serving", 1);
    const body = requestBody(typeof request === "string" ? request : JSON.stringify(request), "id");
    expect(parseRequest(body, learningTaskOf(parameters, resources)).error).toContain(error);
  });

  test.each(["species", "body_mass_g"])(
    "a typed row gets the %s that the exported stable version gives",
    async (target) => {
      const run = openOnTable("serving", {
        target,
        requestsPerSecond: 0,
        canaryPercent: 1,
        warmUpTasks: 4,
      });
      advance(run, 3);
      const { preprocessing, source } = run.world.scenario.trainedModel(run.world.nodes, run.world).value;
      const values = preprocessing.validationRow(0).with(0, null);
      const row = Object.fromEntries(preprocessing.columns.map(({ name }, i) => [name, values[i]]));
      const { body } = ask(run, {
        ...row,
        island: row.island.toUpperCase(),
        bill_length_mm: ` ${row.bill_length_mm} `,
      });
      expect(source).toContain(`version ${readRegistry(run.world.nodes).stable.version} `);
      const exported = await runOnnx(exportOf(run, "onnx").value.bytes, columnFeeds(preprocessing, [values]));
      const { name, data } = body.outputs.at(-1);
      expectClose(exported[name], data);
      expect(ask(run, { ...row, year: "soon" })).toEqual({
        status: 400,
        body: { error: '"year" needs a number, or nothing if it is missing; got "soon"' },
      });
      expect(ask(run, { ...row, island: "Atlantis" }).body.parameters.warning).toBe(
        'training never saw "Atlantis" in "island"',
      );
      expect(ask(run, { ...row, bill_length_mm: -99_999 }).body.parameters.warning).toMatch(
        /^"bill_length_mm" is far outside the training data/,
      );
    },
  );
});

test.each(SEEDED_BUGS)("$checker finds $id", ({ id, checker, ...bug }) => {
  const { parameters, planned } = campaignSetup(scenarioNamed("serving", bug.parameters), [id]);
  const run = new Run({ ...optionsFor("serving", 1, parameters), defects: [id], inputs: planned });
  run.advance(Math.max(8 * SECOND_US, ...planned.map(({ atUs }) => atUs)), Number.POSITIVE_INFINITY);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
