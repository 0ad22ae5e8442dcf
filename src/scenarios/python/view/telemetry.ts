/** What the Telemetry page opens on: the policy's calls and failures, and the votes that they cast. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import { type DeclareTelemetry, growthOf } from "#worker/telemetry-rows.ts";
import type { CallTotals } from "../model/call-log.ts";

const totalsAt = ({ telemetry }: Sample): CallTotals => featureSample(telemetry, "python-policy");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "policy_calls",
      title: "Policy calls",
      hint: "per second",
      unit: "count",
      read: (moment) => ({ calls: growthOf(moment, (one) => totalsAt(one).calls) }),
    },
    {
      id: "policy_failures",
      title: "Failed policy calls",
      hint: "per second",
      unit: "count",
      limit: { value: 0, clause: "{} of the policy's calls failed" },
      read: (moment) => ({ failed: growthOf(moment, (one) => totalsAt(one).failures) }),
    },
  ],
  opensOn: ["ballots"],
  events: ["variables.proposal_decided", "python.call_failed"],
});
