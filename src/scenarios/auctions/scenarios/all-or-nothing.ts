/**
 * all-or-nothing: every second, the market of who-gets-the-gpu sells the eight hours of a night. Each agent has one long
 * training job, which needs several consecutive hours.
 */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { PACKAGE_RULES } from "../auction/index.ts";
import { manifest } from "../manifest.ts";
import { type WhoGetsTheGpuParameters, whoGetsTheGpu } from "./who-gets-the-gpu.ts";

export const allOrNothing: Scenario = {
  ...whoGetsTheGpu,
  ...summaryIn(manifest, "all-or-nothing"),
  parameters: [
    {
      name: "mechanism" satisfies keyof WhoGetsTheGpuParameters,
      title: "Auction format",
      initial: "hour_by_hour",
      choices: PACKAGE_RULES,
    },
    ...whoGetsTheGpu.parameters.filter(
      ({ name }) => name === ("lie" satisfies keyof WhoGetsTheGpuParameters),
    ),
  ],
  charts: (whoGetsTheGpu.charts ?? []).filter(({ id }) => id !== "fairness"),
};
