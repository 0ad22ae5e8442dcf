// @module-tag slow
// The serving path: its cost model, live settings, metrics and fallbacks.

import { expect, test } from "vitest";
import { breakerOn } from "#foundation/circuit-breaker/index.ts";
import { readMetrics } from "#foundation/telemetry/index.ts";
import { readServerState } from "#mabeam/platform/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { countsBetween, latencyQuantileMs, readClients } from "./read-clients.ts";
import { readRegistry } from "./readings.ts";
import { createServingView } from "./view/serving-view.ts";

/** Each node gets what it gets on the landing page: 20 requests a second, and 200 in the surge. */
const SERVICE = {
  ...SMALL_SERVICE,
  tuning: "off",
  with: "serving",
  requestsPerSecond: 60,
  maxBatchSize: 2,
};
const SURGE = "generate 600 inference requests per second";
/** The agents' last model goes live, so that no release of theirs gets in between. */
const NO_RELEASES = ["at 1.9 s: configure agents.task_interval_ms = 60000", "at 2.9 s: promote the canary"];
const DIGIT = `infer '[${Array(64).fill(0)}]'`;

function play(plan: readonly string[], parameters = {}, more = {}) {
  const { run, summaryAt } = playFeatures({ ...SERVICE, ...parameters }, plan.join("\n"), 1, more);
  const at = (seconds: number) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return readClients(run.world.nodes);
  };
  const between = (fromS: number, toS: number) => {
    const counts = countsBetween(at(fromS), at(toS));
    return { ...counts, p95Ms: latencyQuantileMs(counts, 0.95) };
  };
  return { run, nodes: run.world.nodes, summaryAt, at, between };
}

function metricsOf(node) {
  const [requests, failed, response] = ["requests", "failed", "response_ms"].map((name) =>
    readMetrics(node).find(({ id }) => id === `serving.${name}`),
  );
  return { requests: requests.value, failed: failed?.value ?? 0, response: response.histogram };
}

test("small batches suit normal traffic and large ones the surge, at few events a request", () => {
  const { run, between } = play([
    `at 5 s: ${SURGE}`,
    "at 7 s: configure serving.batch_size = 12",
    "at 10 s: generate 60 inference requests per second",
  ]);
  const small = between(2, 5);
  expect(between(6, 7).failed).toBeGreaterThan(300);
  between(7, 8.25);
  const eventsBefore = run.world.events;
  const surge = between(8.25, 10);
  const surgeEvents = run.world.events - eventsBefore;
  between(10, 10.25);
  const eventsAfter = run.world.events;
  const large = between(10.25, 12);
  expect([small.failed, surge.failed]).toEqual([0, 0]);
  expect(surge.p95Ms).toBeLessThan(150);
  expect(large.p95Ms).toBeGreaterThan(1.25 * small.p95Ms);
  const furtherEvents = surgeEvents - (run.world.events - eventsAfter);
  expect(furtherEvents / (surge.sent - large.sent)).toBeLessThan(6.5);
});

test.each([
  ["serving.timeout_ms", 10, 100, 1_000],
  ["serving.pool_size", 6, 24, 256],
])("%s fails requests when it is too low, and piles up latency when too high", (path, low, good, high) => {
  const other = path === "serving.pool_size" ? "serving.timeout_ms = 1000" : "serving.pool_size = 256";
  const { between } = play(
    [
      `at 2 s: ${SURGE}`,
      `at 2 s: configure ${other}`,
      `at 2 s: configure ${path} = ${low}`,
      `at 3 s: configure ${path} = ${good + 8}`,
      "at 4 s: configure serving.batch_size = 4",
      `at 5 s: configure ${path} = ${high}`,
    ],
    { maxBatchSize: 12 },
  );
  const meanMs = ({ latencyUs }) => latencyUs.sum / latencyUs.count / 1_000;
  expect(between(2.3, 3).failed).toBeGreaterThan(100);
  expect(between(3.3, 4).failed).toBe(0);
  expect(2 * meanMs(between(4.7, 5))).toBeLessThan(meanMs(between(6.5, 6.8)));
});

test("a gateway waits for a full batch, and keeps its settings while the config server is down", () => {
  const { nodes, between } = play([
    "at 2 s: configure serving.batch_size = 8",
    "at 2 s: configure serving.batch_wait_ms = 120",
    "at 2.4 s: kill n2:inference_gateway",
    "at 2.5 s: suspend n1:foundation",
    "at 2.6 s: kill n1:config_server",
  ]);
  expect(between(3, 4).p95Ms).toBeGreaterThan(120 + 38);
  expect(nodes[0].tables.has("config_server")).toBe(false);
  for (const node of nodes.slice(0, 3))
    expect(readServerState(node, "inference_gateway").settings).toMatchObject({
      batchSize: 8,
      batchWaitMs: 120,
    });
});

const SLOW_NODE = ["at 2 s: slow n1 by 9", "at 6 s: generate 0 inference requests per second"];

test("an overloaded node keeps its requests, and only its own metrics show it", () => {
  const { nodes, at } = play(SLOW_NODE);
  const clients = at(7.5);
  const [slow, ...others] = nodes.slice(0, 3).map(metricsOf);
  expect(slow.failed).toBeGreaterThan(30);
  expect(slow.failed).toBe(clients.failed);
  expect(slow.response.count, "only answers have a response time").toBe(slow.requests - slow.failed);
  expect(slow.response.max).toBeLessThan(3_000);
  expect(others.map(({ failed, response }) => [failed, response.max < 100])).toEqual([
    [0, true],
    [0, true],
  ]);
  expect(slow.requests + others[0].requests + others[1].requests).toBe(clients.sent);
  for (const node of nodes.slice(0, 3)) {
    const [stable, canary] = ["stable_replica", "canary_replica"].map((name) => readServerState(node, name));
    expect(stable.served + canary.served).toBe(metricsOf(node).requests - metricsOf(node).failed);
  }
});

test("no request fails when replicas are killed or hang, and the page shows the detour", () => {
  const { run, nodes, at } = play([
    ...NO_RELEASES,
    "at 3 s: kill n1:stable_replica",
    "at 3.2 s: suspend n1:stable_replica for 1.5 s",
    "at 4 s: generate 0 inference requests per second",
    ...[4.1, 4.3, 4.5].map((seconds) => `at ${seconds} s: ${DIGIT}`),
    "at 4.8 s: generate 60 inference requests per second",
  ]);
  const pages = [4.29, 4.49, 4.69].map(
    (seconds) => at(seconds) && createServingView().render(run, {}, {}).data,
  );
  expect(pages.map(({ exchange }) => exchange.answer.status)).toEqual([200, 200, 200]);
  const detour = pages.find(({ exchange }) => exchange.lanes.some(({ note }) => note === "circuit_open"));
  expect(detour.exchange.lanes.at(-1).id).toMatch(/^n[23] stable$/);
  expect(detour.replicas.find(({ name }) => name === "n1:stable_replica").openBreakers).toBeGreaterThan(0);
  expect(at(7).failed).toBe(0);
  expect(breakerOn(nodes[0], "n1:stable_replica").phase).toBe("closed");
});

test("in overload a canary is judged on its own time, and leaves the capacity as it is", () => {
  const { nodes, between } = play(
    [...NO_RELEASES, `at 3 s: ${SURGE}`, "at 5 s: deploy a bad model", "at 7 s: deploy a slow model"],
    { canaryPercent: 50 },
  );
  const alone = between(4, 5).succeeded;
  expect(between(5.2, 6.2).succeeded / alone).toBeCloseTo(1, 1);
  between(7, 9.5);
  expect(readRegistry(nodes).history.slice(-2)).toMatchObject([
    { status: "rolled_back", reason: expect.stringMatching(/^error/) },
    { status: "rolled_back", reason: "late responses 100% (canary) against 0% (stable)" },
  ]);
});

test("the agents' better models are promoted in overload", () => {
  const { nodes, at } = play([`at 1 s: ${SURGE}`], { canaryPercent: 50, learningRate: 0.1 });
  expect(at(6).failed).toBeGreaterThan(1_000);
  expect(readRegistry(nodes)).toMatchObject({
    promotions: expect.toSatisfy((count) => count > 0),
    rollbacks: 0,
  });
});

test.each([
  ["serving_mixes_up_batch", "serving_prediction_matches_version"],
  ["serving_keeps_one_request", "serving_answers_every_request"],
  ["serving_caches_route", "serving_routes_to_live_version"],
])("%s is found in the batching path", (defect, checker) => {
  const plan = "at 2 s: deploy a bad model\nat 2.5 s: withdraw the newest model";
  const { run, summaryAt } = playFeatures(
    { ...SERVICE, requestsPerSecond: 200, canaryPercent: 50 },
    plan,
    1,
    {
      defects: [defect],
    },
  );
  summaryAt(4);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
