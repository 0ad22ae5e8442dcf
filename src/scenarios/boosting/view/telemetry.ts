/** This feature's rows on the Telemetry page: the progress of the fit. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { readLosses } from "../readings.ts";

const at = ({ telemetry }: Sample): ReturnType<typeof readLosses> => featureSample(telemetry, "boosting");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "boosting-loss",
      title: "Loss of the trees",
      hint: "after the newest round",
      unit: "",
      read: at,
    },
  ],
});
