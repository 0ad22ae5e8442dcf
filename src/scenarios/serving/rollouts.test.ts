// @module-tag slow
// Requests from outside the cluster while Kubernetes replaces the pods that serve them.

import { expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";

/** Requests wait long for their batch, so that a pod always has some in flight. */
const PODS = {
  ...SMALL_SERVICE,
  batchWaitMs: 200,
  maxBatchSize: 32,
  with: "kubernetes+serving",
  startupSeconds: 10,
  requestsPerSecond: 100,
};
const ROLLOUT = "at 4 s: update the pods";

test.each([1, 2])("a rollout with the Raft probe loses no request (seed %i)", (seed) => {
  const { run, summaryAt } = playFeatures(PODS, ROLLOUT, seed);
  const before = summaryAt(4).serving.succeeded;
  const { serving, kubernetes } = summaryAt(12);
  expect(run.world.nodes.map(({ incarnation }) => incarnation)).toEqual([2, 2, 2, 1]);
  expect(kubernetes.operations).toMatchObject([{ isOver: true, failedRequests: 0 }]);
  expect(serving.failed).toBe(0);
  // The load does not drop while a pod is away: 800 requests are expected, with a standard deviation of 28.
  expect(serving.succeeded - before).toBeGreaterThan(700);
  expect(run.checks.firstViolation).toBeUndefined();
  expect(describeOutcome(run, run.notes.at(-1), []).text).toContain("held and no request failed");
});

test.each(["with the port probe", "without a probe"])(
  "a rollout %s sends requests to pods that refuse them",
  (probe) => {
    const { summaryAt, timesOf } = playFeatures(PODS, `${ROLLOUT} ${probe}`);
    const { serving, kubernetes } = summaryAt(8);
    expect(serving.failures.connection).toBeGreaterThan(20);
    expect(kubernetes.operations[0].failedRequests).toBeGreaterThan(20);
    expect(timesOf("serving.requests_failing")[0]).toBeGreaterThan(4);
  },
);

test("without draining, the same rollout cuts requests off", () => {
  const defects = ["serving_drain_does_not_wait"];
  expect(
    playFeatures(PODS, ROLLOUT, 1, { defects, checks: false }).summaryAt(10).serving.failed,
  ).toBeGreaterThan(0);
  const checked = playFeatures(PODS, ROLLOUT, 1, { defects });
  checked.summaryAt(7);
  expect(checked.run.checks.firstViolation?.checker).toBe("serving_drains_before_stop");
});

test("a drain within the budget loses no request, and a crash does", () => {
  const { summaryAt } = playFeatures(PODS, "at 4 s: drain workers 1 to 2\nat 10 s: crash n1");
  expect(summaryAt(9.9)).toMatchObject({
    serving: { failed: 0 },
    kubernetes: { evictions: { allowed: 2 }, ready: 3 },
  });
  expect(summaryAt(11).serving.failures.connection).toBeGreaterThan(0);
});

test("scaling in loses no request", () => {
  const { summaryAt, timesOf } = playFeatures({ ...PODS, nodes: 6, stabilizationSeconds: 40 }, "");
  const { serving, kubernetes } = summaryAt(8.5);
  expect(timesOf("k8s.scaled")[0]).toBeGreaterThan(Math.max(...timesOf("k8s.pod_ready")));
  expect([kubernetes.pods.length, serving.failed]).toEqual([5, 0]);
  expect(serving.succeeded).toBeGreaterThan(400);
});

test("no pod is Ready before it has a model, and a user's request is then refused", () => {
  const plan = `at 2 s: infer '[1]'\nat 6 s: infer '[${Array(64).fill(0)}]'`;
  const { summaryAt, timesOf } = playFeatures({ ...PODS, warmUpTasks: 4, requestsPerSecond: 0 }, plan);
  expect(summaryAt(7).serving.responses.map(({ status }) => status)).toEqual([503, 200]);
  expect(timesOf("k8s.pod_ready")[0]).toBeGreaterThan(timesOf("serving.first_version")[0]);
});

test("the counts outlast a crash of the load balancer's node", () => {
  const { summaryAt } = playFeatures(PODS, "at 4.1 s: crash n4 for 1 s");
  const [before, during, after] = [4, 5, 7].map((seconds) => summaryAt(seconds).serving.succeeded);
  expect(before).toBeGreaterThan(100);
  expect(during).toBeGreaterThan(before - 40);
  expect(after).toBeGreaterThan(during + 100);
});
