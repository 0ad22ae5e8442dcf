/** What the agents want of serving, from edition 3 on. Small batches answer sooner, and large ones leave room for a surge. */

import { editionOf } from "../../platform/cluster/index.ts";
import type { Interest } from "../../platform/mabeam/variable-definition/index.ts";
import type { ServingParameters } from "./feature.ts";
import { HEADROOM, METRICS } from "./model/metrics.ts";

export function hasInterests(parameters: ServingParameters): boolean {
  return editionOf(parameters).votes === "by_interest";
}

export function servingInterests(parameters: ServingParameters): Readonly<Record<string, Interest>> {
  if (!hasInterests(parameters)) return {};
  const limit = Number(parameters.latencyObjectiveMs);
  return {
    speed: { title: "Fast answers", metric: METRICS.responseMs.id, statistic: "p95", limit, agents: 6 },
    headroom: {
      title: "Headroom for a surge",
      metric: HEADROOM.id,
      direction: "maximize",
      limit: 3,
      agents: 4,
    },
  };
}
