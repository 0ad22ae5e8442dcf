/** This feature's rows on the Telemetry page: the clients' writes. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import { type DeclareTelemetry, growthOf } from "#worker/telemetry-rows.ts";
import type { RegionSample } from "../readings.ts";

const at = ({ custom }: Sample): RegionSample => featureSample(custom, "multi-region");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "writes",
      title: "Writes",
      hint: "acknowledged per second",
      unit: "count",
      read: (moment) => ({ acknowledged: growthOf(moment, (one) => at(one).acknowledged) }),
    },
    {
      id: "write-latency",
      title: "Write latency",
      hint: "mean of each second",
      unit: "ms",
      read(moment) {
        const count = growthOf(moment, (one) => at(one).acknowledged);
        const totalUs = growthOf(moment, (one) => at(one).latencyUs);
        return { mean: count && totalUs ? totalUs / count / 1_000 : null };
      },
    },
    {
      id: "writes-failed",
      title: "Failed writes",
      hint: "per second",
      unit: "count",
      limit: { value: 0, clause: "writes failed at {} a second" },
      read: (moment) => ({ failed: growthOf(moment, (one) => at(one).failed) }),
    },
  ],
});
