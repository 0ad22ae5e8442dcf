// @module-tag slow
// Rollouts and drains against the real Raft members, probes and back-off, and the autoscaler.

import { expect, test } from "vitest";
import { describeOutcome } from "#analysis/faults/outcome.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { readLeader, readQuorum } from "#foundation/consensus/index.ts";
import { readAgents } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { backOffSeconds } from "./model/containers.ts";
import { readCluster } from "./readings.ts";

const QUIET = { nodes: 5, taskEveryMs: 5_000, trialEveryTasks: 0 };

/** `lostMs` is measured on the Raft processes themselves, not by the control plane. */
function play(plan: string, untilS: number, parameters = {}, defects: string[] = []) {
  const options = optionsFor("kubernetes", 1, { ...QUIET, ...parameters });
  const run = new Run({
    ...options,
    defects,
    isLean: true,
    inputs: scriptOf(plan, options.scenario.actions),
  });
  const events = [];
  run.onDomainEvent = (event) => events.push(event);
  const { nodes } = run.world;
  let lostMs = 0;
  for (let ms = 1_000; ms <= untilS * 1_000 && !run.stopped; ms += 50) {
    run.advance(ms * 1_000, Number.POSITIVE_INFINITY);
    const isAbsent = (node: number) => !nodes[node].names.has("consensus");
    if (!readQuorum({ nodes, network: { isBlocked: (a, b) => isAbsent(a) || isAbsent(b) } })) lostMs += 50;
  }
  if (defects.length === 0) expect(run.checks.firstViolation).toBeUndefined();
  return {
    run,
    lostMs,
    cluster: readCluster(nodes),
    summary: options.scenario.summarize(nodes, run.world).kubernetes,
    named: (name: string) => events.filter((event) => event.name === `k8s.${name}`),
    because: run.checks.states().find(({ id }) => id === "k8s_quorum_kept").expectedFailure?.because,
  };
}

test("each rollout has its own outcome, so a safe one is not blamed for an earlier loss", () => {
  const plan =
    "at 2 s: update the pods with the port probe\nat 14 s: update the pods with the caught up probe";
  const { summary, run } = play(plan, 30, { nodes: 3 });
  expect(summary.quorumLostUs).toBeGreaterThan(0);
  expect(summary.operations).toMatchObject([
    { isOver: true, quorumLostUs: summary.quorumLostUs },
    { isOver: true, quorumLostUs: 0 },
  ]);
  expect(describeOutcome(run, run.notes.at(-1), []).text).toBe(
    "Raft's quorum held during the rollout with the Raft probe.",
  );
});

test("a rollout whose readiness probe passes before the member has caught up loses the quorum", () => {
  const { lostMs, summary, because, run } = play("at 2 s: update the pods with the port probe", 12);
  expect(lostMs).toBeGreaterThan(1_500);
  expect(Math.abs(summary.quorumLostUs / 1_000 - lostMs)).toBeLessThan(100);
  expect(because).toBe("the readiness probe checks only the port");
  expect(readLeader(run.world.nodes)).toBeDefined();
});

test("a probe that waits for the member keeps it, and the pods are replaced from the highest ordinal", () => {
  const { lostMs, summary, because, named } = play("at 2 s: update the pods with the caught up probe", 24);
  expect([lostMs, summary.quorumLostUs, because]).toEqual([0, 0, undefined]);
  expect(named("pod_deleted").map(({ data }) => data.pod.at(-1))).toEqual(["4", "3", "2", "1", "0"]);
  expect(named("rollout_finished")).toHaveLength(1);
});

test.each([
  [3, "at 1 s: crash n1\nat 2 s: update the pods", "mabeam-2", 2],
  [5, "at 1 s: crash n1\nat 1 s: crash n2\nat 2.5 s: update the pods", "mabeam-4", 2.5],
])(
  "of %i pods, only the feature gate keeps a rollout from taking the last spare voter",
  (nodes, plan, pod, atS) => {
    const plain = play(plan, 4, { nodes });
    expect(plain.named("pod_deleted")).toMatchObject([{ data: { pod } }]);
    expect(plain.named("pod_deleted")[0].atUs / 1e6).toBeCloseTo(atS);
    expect(plain.summary.operations[0].quorumLostUs).toBeGreaterThan(1_000_000);
    expect(plain.because).toContain("without the feature gate MaxUnavailableStatefulSet");
    const gated = play(plan, 4, { nodes, maxUnavailableStatefulSet: true });
    expect([gated.named("pod_deleted"), gated.summary.quorumLostUs, gated.because]).toEqual([
      [],
      0,
      undefined,
    ]);
  },
);

test("a long probe period loses neither the quorum nor a pod's readiness", () => {
  const { summary, named } = play("", 13, { nodes: 3, probePeriodSeconds: 60 });
  expect([summary.quorumLostUs, named("quorum_lost"), named("pod_ready").length]).toEqual([0, [], 3]);
});

test.each([
  ["the control plane is cut off", "at 1 s: cut off n4 for 2 s", 0],
  ["the voters are cut off from each other", "at 1 s: cut off n1 for 2 s\nat 1 s: cut n2 - n3 for 2 s", 2],
  ["two members are suspended", "at 1 s: suspend n1:consensus for 1 s\nat 1 s: pause n2 for 1 s", 1],
  ["the control plane is down too", "at 1 s: crash n4\nat 2 s: crash n1\nat 2 s: crash n2", 2],
])("the time without a quorum is Raft's own when %s", (_, plan, lostS) => {
  expect(play(plan, 4, { nodes: 3 }).summary.quorumLostUs / 1e6).toBeCloseTo(lostS, 1);
});

test("the time without a quorum follows a rewind", () => {
  const { run, summary } = play("at 1 s: crash n1\nat 1 s: crash n2", 2, { nodes: 3 });
  const capture = run.capture();
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  run.restore(capture);
  expect(run.world.scenario.summarize(run.world.nodes, run.world).kubernetes).toEqual(summary);
});

test("a command is done once the control plane has stored it, and skipped while that is down", () => {
  const plan =
    "at 1 s: update the pods\nat 1 s: drain worker 1 for 0.2 s\nat 1.5 s: crash n4\nat 2 s: update the pods";
  const statuses = outcomesOf(play(plan, 3, { nodes: 3 }).run).map(({ status }) => status);
  expect(statuses).toEqual(["done", "done", "done", "done", "skipped"]);
});

test("draining three of five workers without a budget loses the quorum", () => {
  const { lostMs, because } = play("at 1 s: delete the disruption budget\nat 2 s: drain workers 1 to 3", 8);
  expect(lostMs).toBeGreaterThan(2_500);
  expect(because).toBe("there is no disruption budget");
});

test("with a budget the same drain finishes one pod at a time, also across a crash of the control plane", () => {
  const { lostMs, cluster, named } = play("at 2 s: drain workers 1 to 3\nat 4 s: kill n6:control_plane", 17);
  expect(lostMs).toBe(0);
  expect(named("drained")).toHaveLength(3);
  expect(cluster.evictions.allowed).toBe(3);
  expect(cluster.evictions.refused).toBeGreaterThan(0);
  expect(cluster.pods.every(({ worker, status }) => worker > 3 && status.isReady)).toBe(true);
});

test("the liveness probe restarts a pod whose Raft member hangs", () => {
  const { cluster, named } = play("at 2 s: hang n2:consensus", 12, {
    nodes: 3,
    startupSeconds: 5,
    livenessDelaySeconds: 10,
  });
  expect(named("liveness_failed").map(({ data }) => data)).toEqual([{ pod: "mabeam-1", failures: 3 }]);
  expect(cluster.pods[1]).toMatchObject({ restarts: 1, status: { isReady: true } });
});

test("a liveness delay shorter than the start-up ends in a crash loop with a doubling back-off", () => {
  const { named } = play("at 2 s: crash n2", 18, { nodes: 3, livenessDelaySeconds: 0 });
  const [failed, restarted] = [named("liveness_failed"), named("container_restarted")];
  expect(restarted[0].atUs).toBeLessThan(2_300_000);
  expect(restarted.slice(1).map(({ atUs }, i) => Math.floor((atUs - failed[i].atUs) / 1e6))).toEqual([
    1, 2, 4,
  ]);
  expect([0, 1, 2, 5, 6, 99].map(backOffSeconds)).toEqual([0, 10, 20, 160, 300, 300]);
});

test("the autoscaler waits for its window to scale down, and scales up when the agents work harder", () => {
  const parameters = {
    nodes: 7,
    taskEveryMs: 1_500,
    targetTasksPerSecond: 1.2,
    stabilizationSeconds: 40,
    startupSeconds: 5,
  };
  const { named, run } = play("at 11 s: configure agents.task_interval_ms = 750", 20, parameters);
  const scaled = named("scaled");
  expect(scaled[0].atUs).toBeGreaterThan(4_000_000);
  expect(Math.min(...scaled.map(({ data }) => data.replicas))).toBe(5);
  expect(scaled.at(-1).data.replicas).toBe(7);
  expect(readAgents(run.world.nodes).map(({ node }) => node)).toEqual([0, 1, 2, 3, 4, 5, 6]);
});

test.each([
  ["k8s_budget_counts_terminating", "k8s_budget_respected"],
  ["k8s_rollout_does_not_wait", "k8s_rollout_in_order"],
])("%s is found by %s", (seededBug, checker) => {
  const { run } = play("", 8, { nodes: 3, startupSeconds: 2, maintenance: true }, [seededBug]);
  expect(run.checks.firstViolation?.checker).toBe(checker);
});
