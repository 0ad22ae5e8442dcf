/** The order of a run's features, and where their extra nodes are. */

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

/** The node that the platform adds for a feature's outside clients. It is the last one. */
export function addedOutsideNode(
  features: readonly PlatformFeature[],
  parameters: PlatformParameters,
): { readonly feature: string; readonly node: number } | undefined {
  if (features.some(({ hostsOutsideClients }) => hostsOutsideClients)) return undefined;
  const owner = features.find(({ needsOutsideNode }) => needsOutsideNode?.(parameters));
  return owner && { feature: owner.id, node: Number(parameters.nodes) + withExtraNode(features).length };
}

export function hasService(features: readonly PlatformFeature[]): boolean {
  return features.some(({ service, variables = [] }) => service || variables.some(({ setting }) => setting));
}
