/** Builds a scenario that runs the whole platform together with another feature's processes. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { Parameters, Scenario } from "../../../engine/world/scenario.ts";
import type { ScenarioSummary } from "../../../engine/world/scenario-summary.ts";
import { featureSample, type PlatformFeature } from "../../../platform/cluster/index.ts";
import { platformPreset } from "./platform.ts";

interface PlatformExtension extends Omit<PlatformFeature, "id" | "title" | "summary" | "summarize"> {
  readonly summary: ScenarioSummary;
  readonly summarize?: (nodes: readonly Node[], parameters: Parameters) => object;
}

export function extendPlatform({ summary, summarize, ...rest }: PlatformExtension): Scenario {
  const { id, title } = summary;
  const feature: PlatformFeature = {
    ...rest,
    ...{ id, title, summary: summary.summary },
    summarize: (nodes, { parameters }) => summarize?.(nodes, parameters) ?? {},
  };
  const scenario = platformPreset({ summary, features: [feature] });
  return {
    ...scenario,
    sample(nodes) {
      const sample = scenario.sample?.(nodes) as object;
      return { ...sample, extension: featureSample(sample, id) };
    },
  };
}
