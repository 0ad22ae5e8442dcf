/** The order of a run's features, and where their extra nodes are. */

import type { Node } from "../../../engine/kernel/index.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import type { FeatureLayout, PlatformFeature } from "./feature.ts";

export function inOrder(features: readonly PlatformFeature[]): readonly PlatformFeature[] {
  return features.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0) || (a.id < b.id ? -1 : 1));
}

export function withExtraNode(features: readonly PlatformFeature[]): readonly PlatformFeature[] {
  return features.filter(({ extraNode }) => extraNode !== undefined);
}

export function layoutOf(
  feature: PlatformFeature,
  features: readonly PlatformFeature[],
  parameters: PlatformParameters,
): FeatureLayout {
  const before = withExtraNode(features.slice(0, features.indexOf(feature)));
  return { parameters, extraNode: Number(parameters.nodes) + before.length };
}

/** The nodes without the extra ones. */
export function platformNodes(nodes: readonly Node[], features: readonly PlatformFeature[]): readonly Node[] {
  const extra = withExtraNode(features).length;
  return extra === 0 ? nodes : nodes.slice(0, -extra);
}
