/** This feature's rows on the Telemetry page: the votes that an attacker has forged. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { countForgedVotes } from "../readings.ts";

const at = ({ telemetry }: Sample): ReturnType<typeof countForgedVotes> =>
  featureSample(telemetry, "security");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "forged-votes",
      title: "Forged votes",
      hint: "in recent proposals",
      unit: "count",
      limit: { value: 0, clause: "{} forged votes had been counted" },
      read: (moment) => at(moment) ?? {},
    },
  ],
});
