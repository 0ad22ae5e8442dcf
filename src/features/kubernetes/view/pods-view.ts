/** Reads the control plane and the samples into what the Pods page shows. */

import type { Run } from "../../../analysis/run/run.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample } from "../../../platform/cluster/index.ts";
import type { Cluster } from "../model/cluster.ts";
import { KUBERNETES } from "../model/names.ts";
import { quorumOf } from "../model/settings.ts";
import { quorumTimeIn } from "../quorum.ts";
import {
  type ClusterSample,
  type OperationReading,
  type PodReading,
  type QuorumReading,
  readCluster,
  readLiveCluster,
  readPods,
  sampleOf,
} from "../readings.ts";

type Lines = Readonly<Record<string, readonly (number | null)[]>>;

type Chart = { readonly timeS: readonly number[]; readonly lines: Lines; readonly baselines: Lines };

export interface PodsData
  extends ClusterSample,
    Pick<Cluster, "settings" | "revision" | "cordoned" | "evictions"> {
  readonly quorum: QuorumReading["state"];
  readonly operations: readonly OperationReading[];
  readonly isControlPlaneUp: boolean;
  readonly isRollingOut: boolean;
  readonly draining: readonly number[];
  readonly pods: readonly PodReading[];
  readonly availability: Chart;
  readonly load: Chart;
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly pods: { readonly data: PodsData | null };
  }
}

function readPage({ world, samples }: Run): PodsData | null {
  const cluster = readCluster(world.nodes);
  if (cluster === undefined) return null;
  const { settings, revision, cordoned, evictions } = cluster;
  const { state: quorum, operations } = quorumTimeIn(world);
  const shown = shownSamples(samples);
  const line = (name: keyof ClusterSample) =>
    shown.map(({ custom }) => featureSample<ClusterSample | undefined>(custom, KUBERNETES)?.[name] ?? null);
  const timeS = timeOf(shown);
  return {
    ...sampleOf(world.nodes, cluster),
    ...{ settings, revision, cordoned, evictions, quorum, operations },
    isControlPlaneUp: readLiveCluster(world.nodes) !== undefined,
    isRollingOut: cluster.rolloutSinceUs !== null,
    draining: cluster.drains.map(({ worker }) => worker),
    pods: readPods(world.nodes, cluster),
    availability: {
      timeS,
      lines: { "Ready pods": line("ready"), "Raft voters up": line("votersUp") },
      baselines: { Quorum: shown.map(() => quorumOf(settings)) },
    },
    load: {
      timeS,
      lines: { "Mean per pod": line("tasksPerSecond") },
      baselines: { Target: shown.map(() => settings.targetTasksPerSecond) },
    },
  };
}

export function createPodsView(): LiveView<"pods"> {
  return { name: "pods", render: (run) => ({ data: readPage(run) }) };
}
