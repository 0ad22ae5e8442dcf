/** This feature's rows on the Telemetry page: the devices' models and batteries. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { EdgeSample } from "../readings.ts";

const at = ({ custom }: Sample): EdgeSample => featureSample(custom, "edge");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "device-score",
      title: "Device score",
      hint: "on validation rows",
      unit: "",
      read: (moment) =>
        Object.fromEntries(Object.entries(at(moment)).map(([agent, { accuracy }]) => [agent, accuracy])),
    },
    {
      id: "battery",
      title: "Battery",
      hint: "of each device",
      unit: "share",
      read: (moment) =>
        Object.fromEntries(Object.entries(at(moment)).map(([agent, { battery }]) => [agent, battery])),
    },
  ],
});
