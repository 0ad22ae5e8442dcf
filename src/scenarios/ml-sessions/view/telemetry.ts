/** This feature's rows on the Telemetry page: how its sessions end. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { countSessions } from "../readings.ts";

const at = ({ telemetry }: Sample): ReturnType<typeof countSessions> =>
  featureSample(telemetry, "ml-sessions");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "sessions",
      title: "Recent sessions",
      hint: "by status",
      unit: "count",
      read: at,
    },
  ],
});
