/** This feature's rows on the Telemetry page: the trials that memory saves. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { MemorySummary } from "../readings.ts";

const at = ({ custom }: Sample): MemorySummary => featureSample(custom, "agent-memory");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "memory-trials",
      title: "Trials",
      hint: "so far",
      unit: "count",
      read: (moment) => ({ skipped: at(moment).trialsSkipped, run: at(moment).trialsRun }),
    },
    {
      id: "memory-entries",
      title: "Memories",
      hint: "of all agents",
      unit: "count",
      read: (moment) => ({ entries: at(moment).entries }),
    },
  ],
});
