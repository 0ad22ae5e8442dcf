/** Measures lesson 27: Raft's members and Kubernetes' view of them, over a rollout with each probe. */

import type { Measured } from "../../../analysis/experiments/order.ts";
import { numberOf } from "../../../analysis/narration/facts.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { ensure } from "../../../engine/base/index.ts";
import { isNamed } from "../../../engine/world/domain-log.ts";
import type { LessonMeasure, OpenRun } from "../../../teaching/lessons/model/lesson.ts";
import { quorumTimeIn } from "../quorum.ts";
import { readCluster, sampleOf } from "../readings.ts";
import { END_US, PARAMETERS, PORT_US, RAFT_US, ROLLOUTS } from "./readiness-probes-setup.ts";

const STEP_US = 50_000;

function podsOf({ world: { nodes } }: Run): ReturnType<typeof sampleOf> {
  return sampleOf(nodes, ensure(readCluster(nodes), "the control plane is running"));
}

/** Follows the run through its next rollout. Times are in virtual seconds. */
function follow(run: Run, fromUs: number, untilUs: number) {
  let [ready, voters] = [PARAMETERS.nodes, PARAMETERS.nodes];
  for (let us = fromUs; us < untilUs; us += STEP_US) {
    run.advance(us, Number.POSITIVE_INFINITY);
    const pods = podsOf(run);
    [ready, voters] = [Math.min(ready, pods.ready), Math.min(voters, pods.votersUp)];
  }
  const finished = run.domain
    .withArchive()
    .filter(isNamed("k8s.rollout_finished"))
    .find(({ atUs }) => atUs > fromUs);
  return {
    ready,
    down: PARAMETERS.nodes - voters,
    duration: numberOf(ensure(finished, "the rollout finishes"), "durationUs") / 1e6,
    outage: ensure(quorumTimeIn(run.world).operations.at(-1), "a rollout has begun").quorumLostUs / 1e6,
  };
}

function measureProbes(open: OpenRun): Measured {
  const run = open({ scenario: "kubernetes", parameters: PARAMETERS, inputs: ROLLOUTS });
  const port = follow(run, PORT_US, RAFT_US);
  const raft = follow(run, RAFT_US, END_US);
  return {
    ready: port.ready,
    down: port.down,
    outage: port.outage,
    duration: port.duration,
    budget: port.outage > 0 ? "lost" : "kept",
    downWithRaft: raft.down,
    outageWithRaft: raft.outage,
    durationWithRaft: raft.duration,
  };
}

export const readinessProbesMeasure: LessonMeasure = {
  id: "readiness-probes",
  measure: measureProbes,
  counterExamples: {
    "one-pod-at-a-time": (run) => podsOf(run).ready >= 4 && podsOf(run).votersUp <= 2,
    "the-budget-guards-rollouts": (run) =>
      readCluster(run.world.nodes)?.settings.maxUnavailable === 0 && quorumTimeIn(run.world).lostUs > 0,
    "probes-only-route-traffic": (run) =>
      quorumTimeIn(run.world).lostUs === 0 && readCluster(run.world.nodes)?.rolloutSinceUs != null,
  },
};
