/** This feature's rows on the Telemetry page: pods, voters and their load. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { ClusterSample } from "../readings.ts";

const at = ({ custom }: Sample): ClusterSample | undefined => featureSample(custom, "kubernetes");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "pods",
      title: "Pods",
      hint: "of the cluster",
      unit: "count",
      read: (moment) => ({ ready: at(moment)?.ready, wanted: at(moment)?.replicas }),
    },
    {
      id: "voters",
      title: "Raft voters",
      hint: "running",
      unit: "count",
      read: (moment) => ({ running: at(moment)?.votersUp }),
    },
    {
      id: "pod-load",
      title: "Tasks per pod",
      hint: "per second",
      unit: "",
      read: (moment) => ({ tasks: at(moment)?.tasksPerSecond }),
    },
  ],
});
