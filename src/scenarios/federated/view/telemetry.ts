/** This feature's rows on the Telemetry page: the global model and its rounds. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { FederationSummary } from "../readings.ts";

const at = ({ custom }: Sample): FederationSummary | null => featureSample(custom, "federated");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "global-model",
      title: "Global model",
      hint: "validation score",
      unit: "",
      read: (moment) => ({ score: at(moment)?.accuracy }),
    },
    {
      id: "updates",
      title: "Updates",
      hint: "in the last round",
      unit: "count",
      read: (moment) => ({ received: at(moment)?.updates, attackers: at(moment)?.poisoned }),
    },
    {
      id: "rounds",
      title: "Rounds",
      hint: "so far",
      unit: "count",
      read: (moment) => ({ rounds: at(moment)?.round }),
    },
  ],
});
