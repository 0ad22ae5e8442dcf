/** This feature's rows on the Telemetry page: the jobs, and the workers that serve them. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import { type DeclareTelemetry, growthOf } from "#worker/telemetry-rows.ts";
import type { Traffic } from "../readings.ts";

const at = ({ custom }: Sample): Traffic => featureSample(custom, "agent-pools");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "jobs",
      title: "Jobs",
      hint: "per second",
      unit: "",
      read: (moment) => ({ completed: at(moment).completedPerSecond, arrived: at(moment).arrivedPerSecond }),
    },
    {
      id: "job-latency",
      title: "Job latency",
      hint: "of recent jobs",
      unit: "ms",
      read: (moment) => ({ p95: at(moment).p95Ms, median: at(moment).p50Ms }),
    },
    {
      id: "jobs-dropped",
      title: "Dropped jobs",
      hint: "per second",
      unit: "count",
      limit: { value: 0, clause: "jobs were dropped at {} a second" },
      read: (moment) => ({ dropped: growthOf(moment, (one) => at(one).dropped) }),
    },
    {
      id: "workers",
      title: "Workers",
      hint: "in service",
      unit: "count",
      read: (moment) => at(moment).inService,
    },
  ],
});
