/** This feature's rows on the Telemetry page: the shared budget. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { BudgetReading } from "../readings.ts";

const at = ({ custom }: Sample): Pick<BudgetReading, "limit" | "spent"> =>
  featureSample(custom, "primitives");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "budget",
      title: "Task budget",
      hint: "of all nodes",
      unit: "count",
      read: (moment) => ({ spent: at(moment).spent, limit: at(moment).limit }),
    },
  ],
});
