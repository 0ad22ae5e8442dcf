/** This feature's rows on the Telemetry page: prices and efficiency. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import type { DeclareTelemetry } from "#worker/telemetry-rows.ts";
import type { EconomySample } from "../readings/summary.ts";

const at = ({ custom }: Sample): EconomySample | null => featureSample(custom, "compute-market");

export const declareTelemetry: DeclareTelemetry = () => ({
  rows: [
    {
      id: "prices",
      title: "Price",
      hint: "credits per slot",
      unit: "",
      read: (moment) => ({ auction: at(moment)?.auctionPrice, resale: at(moment)?.resalePrice }),
    },
    {
      id: "efficiency",
      title: "Efficiency",
      hint: "of the allocation",
      unit: "share",
      read: (moment) => ({ efficiency: at(moment)?.efficiency }),
    },
  ],
});
