/** This feature's rows on the Telemetry page: the progress of the search. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";

const at = ({ custom }: Sample): number | null => featureSample(custom, "automl");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "best-pipeline",
      title: "Best pipeline",
      hint: "validation score",
      unit: "",
      read: (moment) => ({ score: at(moment) }),
    },
  ],
});
