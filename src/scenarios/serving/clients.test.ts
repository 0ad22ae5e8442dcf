// @module-tag slow
// The clients outside the cluster, the load balancer, and the health that follows them.

import { expect, test } from "vitest";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { readAlertHistory, readServerState, readStatus } from "#mabeam/platform/index.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { GATEWAY } from "./model/names.ts";
import { countFailure, countSuccess, NO_COUNTS } from "./model/traffic.ts";
import { countsBetween, latencyQuantileMs, readClients } from "./read-clients.ts";
import { createRequestsExtension } from "./view/overview-extension.ts";

/** The clients run on n4. */
function play(plan: string, parameters = {}) {
  const given = {
    ...SMALL_SERVICE,
    with: "serving",
    requestsPerSecond: 40,
    ...parameters,
  };
  const { run, summaryAt } = playFeatures(given, plan);
  const { nodes } = run.world;
  return {
    run,
    servingAt(seconds: number) {
      const { serving } = summaryAt(seconds);
      expect(run.checks.firstViolation).toBeUndefined();
      return serving;
    },
    alerts: () => readAlertHistory(nodes).map((one) => ({ ...one, name: `${one.rule} ${one.subject}` })),
    received: () => nodes.slice(0, 3).map((node) => readServerState(node, GATEWAY).received),
  };
}

const firing = (alerts) => alerts.filter(({ resolvedAtUs }) => resolvedAtUs === null).map(({ name }) => name);

test("a partition spares the clients' links unless it names their node", () => {
  const plan = "at 4 s: cut off n1 for 2 s\nat 7 s: cut n2-n4 for 2 s\nat 10 s: cut off n4";
  const { run, servingAt, received, alerts } = play(plan);
  const story = () => describeIncident(run);
  servingAt(3.9);
  expect(alerts()).toEqual([]);
  expect(servingAt(5.9)).toMatchObject({ failed: 0, late: 0 });
  expect(Math.max(...received()) - Math.min(...received())).toBeLessThan(8);
  expect(readClusterPicture(run)).toMatchObject({ nodes: { length: 3 }, cuts: { length: 2 } });
  expect(describeOutcome(run, run.notes.at(-1)).text).not.toContain("n4");
  servingAt(8);
  const [, before] = received();
  expect(servingAt(8.9).failed).toBeGreaterThan(0);
  expect(received()[1]).toBe(before);
  expect(story()).toContain("The clients cannot reach n2");
  expect(servingAt(13.5).lastSecond.succeeded).toBe(0);
  expect(story()).toMatch(
    /^The clients cannot reach the cluster\..* Not fixed yet\. \d+ requests have failed/,
  );
  expect(firing(alerts())).toContain("service_unhealthy n4");
});

test("a cluster that dies before its first model fails its requests, but one that is starting gets none", () => {
  const { servingAt } = play("at 1 s: crash n1\nat 2 s: crash n2\nat 2 s: crash n3", { warmUpTasks: 1_000 });
  expect(servingAt(1.9).sent).toBe(0);
  const { sent, failed } = servingAt(5);
  expect(sent).toBeGreaterThan(80);
  expect(failed).toBe(sent);
});

test("with all machines dead every request fails, and no fault of the clients' node loses a count", () => {
  const plan = `
    at 3 s: disk of n4 is full for 3 s
    at 3 s: suspend n4:inference_balancer
    at 3.2 s: kill n4:inference_client
    at 3.6 s: crash n4 for 400 ms
    ${[1, 2, 3].map((node) => `at 5 s: crash n${node}`).join("\n")}
    at 7 s: generate 0 inference requests per second`;
  const { run, servingAt } = play(plan);
  const [suspended, killed, crashed, alive] = [3.19, 3.21, 3.7, 5].map(servingAt);
  expect(suspended.failed).toBe(0);
  expect(killed.failed).toBeGreaterThan(3);
  expect(killed.failed).toBeGreaterThanOrEqual(suspended.sent - suspended.succeeded);
  expect(crashed.sent).toBe(crashed.succeeded + crashed.failed);
  expect(alive.succeeded).toBeGreaterThan(crashed.succeeded + 15);
  servingAt(5.1);
  const before = readClients(run.world.nodes);
  const dead = servingAt(7.5);
  const outage = countsBetween(before, readClients(run.world.nodes));
  expect(outage).toMatchObject({ succeeded: 0, failed: outage.sent, failures: { noEndpoint: outage.sent } });
  expect(outage.sent).toBeGreaterThan(50);
  expect(dead.sent).toBe(dead.succeeded + dead.failed);
  expect(createRequestsExtension()(run).requests).toMatchObject({
    answered: [null, null, null, 0],
    clients: { succeeded: 0, failed: dead.lastSecond.failed },
  });
});

test.each([
  ["serving", {}],
  ["kubernetes+serving", { startupSeconds: 2 }],
])("with %s a hung load balancer fails requests, alerts and is restarted", (features, more) => {
  const plan = "at 3 s: configure health.restart_after_ms = 6000\nat 4 s: hang n4:inference_balancer";
  const { run, servingAt, alerts } = play(plan, { with: features, ...more });
  expect(run.world.nodes).toHaveLength(4);
  expect(servingAt(9.9).failures.timeout).toBeGreaterThan(40);
  expect(firing(alerts())).toEqual(
    expect.arrayContaining(["service_unhealthy n4:inference_balancer", "request_errors cluster"]),
  );
  expect(readStatus(run.world).word).toBe("Critical");
  const restarted = servingAt(13);
  const { failed, lastSecond } = servingAt(17);
  expect([failed, lastSecond.succeeded > 20]).toEqual([restarted.failed, true]);
  expect([firing(alerts()), readStatus(run.world).word]).toEqual([[], "Healthy"]);
});

test("every server of an extra node is monitored, the monitor too", () => {
  const plan = `
    at 1 s: configure health.restart_after_ms = 3000
    at 2.5 s: hang n4:write_client
    at 8 s: hang n4:extra_node_monitor`;
  const { run, summaryAt } = playFeatures(
    {
      ...SMALL_SERVICE,
      with: "multi-region+serving",
      onDemandAgents: 0,
      requestsPerSecond: 0,
    },
    plan,
  );
  summaryAt(15);
  expect(readAlertHistory(run.world.nodes)).toMatchObject([
    { subject: "n4:write_client", resolvedAtUs: expect.any(Number) },
    { subject: "n4", resolvedAtUs: expect.any(Number) },
  ]);
});

test("slow answers are late, and miss the latency objective", () => {
  const plan = [1, 2, 3].map((node) => `at 4 s: slow n${node} by 6`).join("\n");
  const { servingAt, alerts } = play(plan, { requestsPerSecond: 15 });
  expect(servingAt(4).late).toBe(0);
  const { late, failed } = servingAt(9);
  expect([late > 30, failed]).toEqual([true, 0]);
  expect(firing(alerts())).toContain("request_latency cluster");
});

test("edge devices get no outside requests", () => {
  const { servingAt, received } = play("", { with: "edge+serving", cloudNodes: 2 });
  expect(servingAt(4).succeeded).toBeGreaterThan(30);
  expect(received()[2]).toBe(0);
});

test("a failed request is infinitely slow in an interval's quantiles", () => {
  const before = countSuccess(NO_COUNTS, 900_000);
  const answered = [10, 20, 30, 40, 50, 60, 70, 80, 90].reduce(
    (counts, ms) => countSuccess(counts, 1_000 * ms),
    before,
  );
  const interval = countsBetween(before, countFailure(answered, "timeout"));
  expect(latencyQuantileMs(interval, 0.5)).toBeCloseTo(50, 0);
  expect(latencyQuantileMs(interval, 0.9)).toBeCloseTo(90, -0.3);
  expect(latencyQuantileMs(interval, 0.95)).toBe(Number.POSITIVE_INFINITY);
  expect(latencyQuantileMs(countsBetween(before, before), 0.95)).toBeNull();
});

test("varying traffic changes by itself, until a plan line sets a rate", () => {
  const sentIn = ({ servingAt }, fromS: number) => -servingAt(fromS).sent + servingAt(fromS + 2).sent;
  const varying = { trafficPattern: "varying", trialEveryTasks: 0 };
  const alone = play("", varying);
  expect(sentIn(alone, 5)).toBeGreaterThan(55);
  expect(sentIn(alone, 8)).toBeLessThan(50);
  expect(sentIn(play("at 1 ms: generate 40 inference requests per second", varying), 8)).toBeGreaterThan(55);
});
