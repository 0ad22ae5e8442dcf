/** Reads the control plane into what the Pods page shows. */

import type { Run } from "#analysis/run/run.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import type { Cluster } from "../model/cluster.ts";
import { quorumTimeIn, readVoters, timelinesIn } from "../quorum.ts";
import {
  type ClusterSample,
  isMemberRunning,
  type OperationReading,
  type PodReading,
  type QuorumReading,
  readCluster,
  readLiveCluster,
  readPods,
  sampleOf,
} from "../readings.ts";
import type { Step } from "../timeline.ts";

export type OperationRow = OperationReading & {
  readonly durationUs: number;
  readonly steps: readonly Step[];
};

export type PodRow = PodReading & { readonly isMemberRunning: boolean };

export interface PodsData
  extends ClusterSample,
    Pick<Cluster, "settings" | "revision" | "cordoned" | "evictions"> {
  readonly quorum: QuorumReading["state"];
  readonly voters: { readonly voters: number; readonly reached: number; readonly hasQuorum: boolean };
  readonly operations: readonly OperationRow[];
  readonly isControlPlaneUp: boolean;
  readonly isRollingOut: boolean;
  readonly draining: readonly number[];
  readonly pods: readonly PodRow[];
  /** The normal interval between training tasks. */
  readonly taskEveryMs: number;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly pods: { readonly data: PodsData | null };
  }
}

function readPage({ world }: Run): PodsData | null {
  const cluster = readCluster(world.nodes);
  if (cluster === undefined) return null;
  const { settings, revision, cordoned, evictions } = cluster;
  const { state: quorum, operations: measured } = quorumTimeIn(world);
  const timelines = timelinesIn(world);
  const operations = measured.map((operation): OperationRow => {
    const { endedUs, steps = [] } =
      timelines.find(({ startedUs }) => startedUs === operation.startedUs) ?? {};
    return { ...operation, steps, durationUs: Math.max(0, (endedUs ?? world.nowUs) - operation.startedUs) };
  });
  const running = world.nodes.filter(isMemberRunning);
  const reached = readVoters(world)?.members.filter((member) =>
    running.some(({ index }) => index === member),
  );
  return {
    ...sampleOf(world.nodes, cluster),
    ...{ settings, revision, cordoned, evictions, quorum, operations },
    voters: { voters: settings.voters, reached: reached?.length ?? 0, hasQuorum: quorum === "held" },
    isControlPlaneUp: readLiveCluster(world.nodes) !== undefined,
    isRollingOut: cluster.rolloutSinceUs !== null,
    draining: cluster.drains.map(({ worker }) => worker),
    pods: readPods(world.nodes, cluster).map((pod) => ({
      ...pod,
      isMemberRunning: running.some(({ name }) => name === pod.node),
    })),
    taskEveryMs: Number((world.parameters as PlatformParameters).taskEveryMs),
  };
}

export function createPodsView(): LiveView<"pods"> {
  return { name: "pods", render: (run) => ({ data: readPage(run) }) };
}
